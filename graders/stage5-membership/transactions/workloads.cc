// The random workloads of the Transactions fixture.

#include <any>

#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/harness/world/shadow_restart.h"
#include "graders/stage5-membership/transactions/transactions.h"
#include "runtime/describe.h"
#include "testing/filters.h"
#include "testing/node_lists.h"

namespace octet::transactions::grader {

grading::Nemesis Transactions::nemesis() {
  const auto write_at_some = [this](NodeId, Random& random) {
    std::vector<NodeId> some = participants_;
    std::erase_if(some,
                  [&](NodeId id) { return id != participants_[0] && grading::one_in(random, 3); });
    write(std::string(random.below(4), 'a'), some);
  };

  grading::Nemesis nemesis{.nodes = world_.ids(), .timeout = config_.timeout};
  const auto compare_and_set = [this](NodeId at, Random&) {
    write_if("a", at, at == coordinator ? "" : value(at, "a"));
  };
  nemesis.workload = {write_at_some, write_at_some, compare_and_set};

  nemesis.phase = [this](NodeId id) -> std::uint64_t {
    return id == coordinator ? decisions_.size() : world_.view<ParticipantView>(id).locked.size();
  };

  nemesis.expect_progress = [this](const std::vector<NodeId>& healthy) {
    const std::vector<NodeId> cut_off = grading::without(participants_, healthy);
    if (cut_off.empty()) {
      expect_atomic_outcomes();
    } else {
      wait_until_decided(cut_off);
    }

    const std::uint64_t transaction = write("a", grading::without(participants_, cut_off));
    wait_until_decided(cut_off);
    expect_committed(transaction, "all of its nodes are healthy, and no other transaction is open");
  };
  return nemesis;
}

/// A shadow can lack a decision, as long as it still locks the key and will therefore ask again.
Violation Transactions::check_shadow(NodeId participant, const ParticipantView& shadow) const {
  const auto running = world_.view<ParticipantView>(participant);
  const auto loss = [&](const char* what, const std::string& key) {
    return describe("if {} crashed now, it would restart without {} {}", name(participant), what,
                    in_quotes(key)) +
           cite("5e.2", "5e.4");
  };

  for (const std::string& key : running.locked) {
    if (!shadow.locked.contains(key)) return loss("its lock on", key);
  }
  for (const auto& [key, value] : running.values) {
    const bool is_kept = shadow.values.contains(key) && shadow.values.at(key) == value;
    if (!is_kept && !shadow.locked.contains(key)) return loss("the committed value of", key);
  }
  return "";
}

/// Keeps a transaction in doubt at one participant by delaying another's vote, and meanwhile starts
/// a second one there. In the other workloads, the first participant takes part in every conflict
/// and sees only distinct values, so its lock would cover for any that is missing elsewhere.
void Transactions::overlap_two_transactions(const std::string& key, Random& random) {
  const NodeId shared = grading::one_of(random, participants_);
  const NodeId late = grading::one_of(random, others(shared));
  const auto draw_write = [&] {
    Write write{shared, key, {}};
    if (grading::one_in(random, 2)) write.value = value(shared, key);
    if (grading::one_in(random, 2)) write.expected = value(shared, key);
    return write;
  };

  const Duration delay = config_.timeout * 3 / 4;
  world_.delay(grading::sent_by(late), delay);
  const std::uint64_t first = begin(key, {draw_write(), {late, key, {}}});
  world_.run_for(delay / 8);
  const bool was_locked = is_locked(shared, key);

  const std::uint64_t second = begin(key, {draw_write()});
  world_.run_for(delay * 3 / 4);
  const bool has_overtaken = was_locked && is_committed(second);

  world_.heal();
  wait_until_decided();
  if (!has_overtaken || !is_committed(first)) return;
  grading::fail(describe("{} votes yes on transaction {}, although transaction {} has locked {}",
                         name(shared), second, first, in_quotes(key)) +
                cite("5e.3"));
}

void Transactions::run_drawn_workload(grading::Nemesis nemesis) {
  grading::DrawnWorkload workload(world_.seed(),
                                  {.age = 400, .burst = 31, .keys = 127, .bytes = 2'000});
  const NodeId first = participants_[0];
  if (!config_.three_phase) {
    grading::check_shadow_restarts(
        world_, participants_, [this] { return make_participant(config_); },
        [this](NodeId id, const AnyNode& shadow) {
          return check_shadow(id, std::any_cast<ParticipantView>(shadow.view()));
        });
  }

  nemesis.workload = {[&](NodeId at, Random& random) {
    const std::string key = workload.key(random);
    std::vector<Write> writes = {{first, key, {}}};
    if (at == first && grading::one_in(random, 2)) writes[0].expected = value(first, key);
    Random placement(world_.seed(), key);  // a key always has the same participants
    for (const NodeId id : others(first)) {
      if (grading::one_in(placement, 3)) continue;
      const std::string drawn = workload.value(random);
      writes.push_back({id, key, drawn.empty() ? "0" : drawn});  // Write forbids an empty value
      drawn_values_.insert(writes.back().value);
    }
    begin(key, std::move(writes));
  }};

  run_nemesis(world_, nemesis, workload);
  if (!world_.failure().empty()) return;
  for (const auto& [key, value] : world_.view<ParticipantView>(first).values)
    expect_committed(transaction_of(value), name(first) + " shows its value");

  if (config_.three_phase || participants_.size() < 2) return;
  constexpr int overlaps = 6;
  Random random(world_.seed(), "overlaps");
  for (int i = 0; i < overlaps && world_.failure().empty(); ++i)
    overlap_two_transactions(workload.key(random), random);
}

}  // namespace octet::transactions::grader
