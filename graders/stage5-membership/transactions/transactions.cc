#include "graders/stage5-membership/transactions/transactions.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <tuple>

#include "graders/harness/graded_test.h"
#include "graders/harness/text.h"
#include "graders/harness/world/audit.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"
#include "runtime/text/untrusted_text.h"
#include "testing/node_lists.h"

namespace octet::transactions::grader {
namespace {

using grading::fail;

constexpr std::string_view value_prefix = "value ";

}  // namespace

Description name(NodeId id) {
  if (id == coordinator) return "the coordinator";
  return describe("participant {}", id);
}

Description in_quotes(const std::string& text) {
  return quote(grading::shortened(printable(text), 40));
}

Transactions::Transactions(sim::World& world, std::size_t participants, bool three_phase,
                           Duration timeout)
    : world_(world),
      config_{.coordinator = coordinator, .timeout = timeout, .three_phase = three_phase} {
  const std::vector<NodeId> pool = {41, 4, 9, 1, 0xffff'ffff};
  participants_ = {pool.begin(), pool.begin() + static_cast<std::ptrdiff_t>(participants)};

  const Config config = config_;
  world.add(coordinator, [config] { return grading::audited<make_coordinator>(config); });
  for (const NodeId id : participants_) {
    world.add(id, [config] { return grading::audited<make_participant, ParticipantView>(config); });
  }

  const auto on_output = [this](NodeId id, const Decided& decided) {
    reported_.emplace(id, decided.number);
    const Violation problem = record_decision(id, decided);
    if (!problem.empty()) world_.fail("all nodes decide the same", problem);
  };
  for (const NodeId id : world.ids()) {
    world.listen<Output>(id,
                         [=](const Output& output) { on_output(id, std::get<Decided>(output)); });
  }
  world.always("participants show the values of committed transactions",
               [this] { return check_values(); });
}

std::vector<NodeId> Transactions::others(NodeId except) const {
  return grading::without(participants_, {except});
}

std::string Transactions::value_of(std::uint64_t transaction) {
  return fmt::format("{}{}", value_prefix, transaction);
}

std::uint64_t Transactions::transaction_of(std::string_view value) {
  std::uint64_t number = 0;
  if (!value.starts_with(value_prefix)) return 0;
  value.remove_prefix(value_prefix.size());
  std::from_chars(value.data(), value.data() + value.size(), number);
  return number;
}

std::uint64_t Transactions::write(const std::string& key, const std::vector<NodeId>& at) {
  std::vector<Write> writes;
  for (const NodeId id : at.empty() ? participants_ : at) writes.push_back({id, key, {}, {}});
  return begin(key, std::move(writes));
}

std::uint64_t Transactions::write_if(const std::string& key, NodeId where,
                                     const std::string& expected) {
  std::vector<Write> writes;
  for (const NodeId id : participants_) {
    writes.push_back({id, key, {}, id == where ? std::optional(expected) : std::nullopt});
  }
  return begin(key, std::move(writes));
}

std::uint64_t Transactions::begin(const std::string& key, std::vector<Write> writes) {
  const std::uint64_t number = ++last_number_;
  TransactionInfo& info = transactions_[number] = {key, {}, world_.incarnation(coordinator)};
  for (Write& write : writes) {
    if (write.value.empty()) write.value = value_of(number);
    info.writes.push_back(write);
    info.values_before[write.participant] = value_history_[write.participant][key].size();
  }
  world_.input(coordinator, Input(Begin{number, std::move(writes)}));
  return number;
}

/// Records a decision and describes any violation.
Violation Transactions::record_decision(NodeId by, const Decided& decided) {
  const auto& [number, committed] = decided;
  if (!transactions_.contains(number)) {
    return describe("{} decides transaction {}, which never began", name(by), number) +
           cite("5e.1");
  }

  const auto [found, is_new] = decisions_.try_emplace(number, Decision{committed, {}});
  Decision& decision = found->second;
  if (decision.committed != committed) {
    const bool has_restarted = world_.incarnation(coordinator) > 1 || world_.incarnation(by) > 1;
    const Citation two_phase_rules = has_restarted ? cite("5e.1", "5e.2") : cite("5e.1");
    return describe("{} {} transaction {}, which {} has {}", name(by),
                    committed ? "commits" : "aborts", number, name(decision.by.front()),
                    committed ? "aborted" : "committed") +
           (config_.three_phase ? cite("5e.1", "5e.8") : two_phase_rules);
  }

  if (std::ranges::contains(decision.by, by)) return "";
  if (by != coordinator && transactions_.at(number).incarnation != world_.incarnation(coordinator))
    grading::mark(committed ? "a commit outlives its coordinator"
                            : "an abort outlives its coordinator");
  decision.by.push_back(by);
  return "";
}

Violation Transactions::check_values() {
  for (const NodeId id : participants_) {
    // Skip participants with unflushed records, whose view could still be rolled back by a crash.
    if (!world_.is_up(id) || !world_.is_durable(id)) continue;
    if (checked_at_[id] == world_.handled(id)) continue;
    checked_at_[id] = world_.handled(id);
    for (const auto& [key, value] : world_.view<ParticipantView>(id).values) {
      Violation problem = check_value(id, key, value);
      if (!problem.empty()) return problem;
    }
  }
  return "";
}

Violation Transactions::check_value(NodeId participant, const std::string& key,
                                    const std::string& value) {
  std::vector<std::string>& shown = value_history_[participant][key];
  if (!shown.empty() && shown.back() == value) return "";
  if (participant != participants_[0] && drawn_values_.contains(value)) return "";

  const std::uint64_t number = transaction_of(value);
  const auto info = transactions_.find(number);
  if (info == transactions_.end() || info->second.key != key) {
    return describe("{} shows {} as the value of {}, which no transaction has written",
                    name(participant), in_quotes(value), in_quotes(key)) +
           cite("5e.4");
  }
  if (std::ranges::contains(shown, value)) {
    return describe("{} shows {} as the value of {} again, although {} has replaced it",
                    name(participant), in_quotes(value), in_quotes(key), in_quotes(shown.back())) +
           cite("5e.5");
  }

  shown.push_back(value);
  return record_decision(participant, {.number = number, .committed = true});
}

std::string Transactions::value(NodeId participant, const std::string& key) const {
  const auto values = world_.view<ParticipantView>(participant).values;
  const auto found = values.find(key);
  return found == values.end() ? "" : found->second;
}

bool Transactions::is_locked(NodeId participant, const std::string& key) const {
  return world_.is_up(participant) &&
         world_.view<ParticipantView>(participant).locked.contains(key);
}

void Transactions::wait_until_locked(const std::string& key, const std::vector<NodeId>& at) {
  for (const NodeId id : at) {
    if (world_.run_until([&] { return is_locked(id, key); }, liveness_bound())) continue;
    fail(describe("expected {} to vote yes, and to show {} in View::locked; it has not", name(id),
                  in_quotes(key)) +
         cite("5e.4"));
  }
}

Description Transactions::unfinished(const std::vector<NodeId>& cut_off) const {
  for (const NodeId id : grading::without(participants_, cut_off)) {
    if (!world_.is_up(id)) continue;
    const auto locked = world_.view<ParticipantView>(id).locked;
    if (!locked.empty()) return describe("{} still locks {}", name(id), in_quotes(*locked.begin()));
  }

  for (const auto& [number, info] : transactions_) {
    if (!world_.is_up(coordinator) || info.incarnation != world_.incarnation(coordinator)) continue;
    // We allow the coordinator to delay reporting until every participant has acknowledged.
    const auto is_cut_off = [&](const Write& write) {
      return std::ranges::contains(cut_off, write.participant);
    };
    if (!has_decided(coordinator, number) && std::ranges::none_of(info.writes, is_cut_off)) {
      return fmt::format("the coordinator has not decided transaction {}", number);
    }
  }
  return "";
}

void Transactions::wait_until_decided(const std::vector<NodeId>& cut_off) {
  world_.run_for(config_.timeout);  // messages in flight might still lock a key
  if (world_.run_until([&] { return unfinished(cut_off).empty(); }, liveness_bound())) {
    world_.run_for(config_.timeout);  // outputs wait for the disk
    return;
  }
  fail(describe("expected every transaction to end within {}; {}",
                codec::duration_text(liveness_bound()), unfinished(cut_off)) +
       cite(config_.three_phase ? "5e.8" : "5e.6"));
}

bool Transactions::is_committed(std::uint64_t transaction) const {
  const auto decision = decisions_.find(transaction);
  return decision != decisions_.end() && decision->second.committed;
}

bool Transactions::has_decided(NodeId node, std::uint64_t transaction) const {
  const auto decision = decisions_.find(transaction);
  return decision != decisions_.end() && std::ranges::contains(decision->second.by, node);
}

void Transactions::expect_committed(std::uint64_t transaction, const Description& why) const {
  if (!is_committed(transaction)) {
    fail(describe("expected transaction {} to commit, because {}; it has aborted", transaction,
                  why) +
         cite("5e.6"));
  }

  for (const auto& [id, key, written, expected] : transactions_.at(transaction).writes) {
    // We don't require Decided from a restarted participant, which could have crashed between
    // persisting the outcome and emitting it.
    const bool may_be_silent = world_.incarnation(id) > 1 || value(id, key) != written;
    if (!may_be_silent && !reported_.contains({id, transaction})) {
      fail(describe("{} has applied the write of transaction {}, but has not emitted Decided",
                    name(id), transaction) +
           cite("5e.6"));
    }
    if (value(id, key) == written) continue;
    fail(describe(
             "transaction {} has committed, so {} must show {} as the value of {}; it shows {}",
             transaction, name(id), in_quotes(written), in_quotes(key), in_quotes(value(id, key))) +
         cite("5e.1"));
  }
}

void Transactions::expect_aborted(std::uint64_t transaction, const Description& why) const {
  if (!is_committed(transaction)) return;
  fail(
      describe("expected transaction {} to abort, because {}; it has committed", transaction, why) +
      cite("5e.3", "5e.1"));
}

void Transactions::expect_atomic_outcomes() {
  wait_until_decided();
  // Recheck, in case a participant has restarted since the last event.
  if (const Violation problem = check_values(); !problem.empty()) fail(problem);

  std::set<std::tuple<NodeId, std::string, std::string>> replaced;
  for (const auto& [number, info] : transactions_) {
    if (!is_committed(number)) continue;
    for (const auto& [id, key, written, expected] : info.writes) {
      if (expected && !replaced.emplace(id, key, *expected).second)
        expect_aborted(number,
                       "another transaction has replaced the same expected value at " + name(id));

      // We check only that the value has changed since Begin, because a later write can replace
      // this one. A restarted participant might also have lost its Decided output in the crash.
      const bool has_changed =
          !value(id, key).empty() && (drawn_values_.contains(written) ||
                                      value_history_[id][key].size() > info.values_before.at(id));
      if (has_changed && (world_.incarnation(id) > 1 || reported_.contains({id, number}))) continue;
      fail(describe("transaction {} has committed, but {} has not ", number, name(id)) +
           (has_changed ? "told its application" + cite("5e.6")
                        : "kept its value" + cite("5e.1", "5e.2")));
    }
  }
}

std::uint64_t Transactions::expect_progress(const std::string& key) {
  const std::uint64_t transaction = write(key);
  wait_until_decided();
  expect_committed(transaction, "all faults have ended, and no other transaction is open");
  return transaction;
}

}  // namespace octet::transactions::grader
