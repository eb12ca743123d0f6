#include <algorithm>

#include "graders/stage4-raft/invariant_checker.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

namespace octet::raft::grader {
namespace {

// The rules below give times that a server must meet, but it can act only when it handles an event.
// These tolerances are generous enough for any way of keeping time.

/// A leader may reject proposals for this many election timeouts after a Transfer (4g.2).
constexpr int max_timeouts_in_transfer = 5;

/// A leader owes each follower a message per interval (4a.7), and fails after this many without.
constexpr int max_silent_intervals = 3;

}  // namespace

void InvariantChecker::report(const Change& step, const Violation& rule, const Description& instead,
                              std::uint64_t earlier) {
  if (!violation_.empty()) return;
  violation_ = rule + describe(", but {} {}", name(step.id), instead);
  if (earlier != step.event) violation_ += witnessed_by({earlier});
  violation_ += witnessed_by({step.event});
}

/// Requires that the step has changed the server's State.
Description InvariantChecker::describe_change(const Change& step) {
  const State& before = step.server.state;
  std::string field = "log";
  if (step.after.vote != before.vote) field = "voted_for";
  if (step.after.role != before.role) field = "role";
  if (step.after.term != before.term) field = "term";
  return about_field(step.id, field) + "changes its " + field;
}

void InvariantChecker::check_removal(const Change& step) {
  const Server& server = step.server;
  if (step.kept >= server.log.size() || step.cause == Step::Cause::start) return;

  const auto removes = [&] {
    const Index index = step.view.first + step.kept;
    return about_entry(step.id, index) + describe("removes the entry of term {} at index {}",
                                                  number(server.log[step.kept]), number(index));
  };
  if (step.after.role == Role::leader)
    report(step, "a leader only appends to its log" + cite("4b.1"), removes());

  static const Violation rule =
      "a server removes entries only if they conflict with its leader's" + cite("4b.2");
  const auto leader = leaders_.find(step.after.term);
  if (!step.is_from_leader()) {
    report(step, rule, removes() + " without a message from a leader");
  } else if (leader == leaders_.end()) {
    report(step, rule,
           removes() + describe(" in term {}, which has no leader", number(step.after.term)));
  } else if (const auto& [id, log] = leader->second;
             step.kept < log.size() && log[step.kept] == server.log[step.kept]) {
    report(step, rule, removes() + describe(", which its leader, {}, also has", name(id)));
  }
}

void InvariantChecker::check_commit(const Change& step) {
  if (step.after.role != Role::leader || step.committed <= committed_) return;
  const Term term = step.view.log[step.committed - 1].term;
  // We skip entries that no leader appended, which some solutions use to initialize the log.
  if (!leaders_.contains(term) || config_.servers.size() == 1) return;

  static const Violation rule =
      "a leader commits an entry of its own term when a majority has it" + cite("4b.5");
  const Index index = step.view.first + step.committed - 1;
  const auto commits = [&] {
    return about_entry(step.id, index) +
           describe("commits the entry of term {} at index {}", number(term), number(index));
  };

  const bool is_safe =
      copies(step) + 1 == config_.servers.size() && !checks(ExtraRule::commits_own_term);
  if (term != step.after.term && !is_safe) {
    report(step, rule,
           commits() + describe(" in term {}, without a later one", number(step.after.term)));
  }

  if (is_majority(copies(step))) return;
  Description instead = commits() + describe(", which is on only {} of {} servers",
                                             copies(step) + 1, config_.servers.size());
  if (step.message && step.message->sender.term == step.after.term) {
    const std::vector<Term>& log = servers_.at(step.from).log;
    if (log.size() >= step.committed && log[step.committed - 1] != term) {
      instead +=
          about_entry(step.from, index) + describe("; {} has one of term {} there", name(step.from),
                                                   number(log[step.committed - 1]));
    }
  }
  report(step, rule, instead);
}

void InvariantChecker::check_input(const Change& step) {
  Server& server = step.server;
  RoleState& role_state = server.role_state;
  const bool leads = server.state.role == Role::leader;
  Input input;
  decode(step.bytes, input);

  if (std::holds_alternative<Propose>(input)) {
    if (checks(ExtraRule::transfer) && step.now < role_state.refuses_until &&
        step.after.end != server.state.end) {
      report(step, "a leader rejects proposals during a transfer" + cite("4g.1"), "appends one");
    }
    return;
  }

  only_replicates_ = false;
  if (const auto* read = std::get_if<Read>(&input)) {
    if (leads) server.reads[read->number] = {{steps_, step.now}, leaders_.rbegin()->first};
    return;
  }

  const NodeId to = std::get<Transfer>(input).to;
  if (!leads || to == step.id || !std::ranges::contains(config_.servers, to)) {
    if (checks(ExtraRule::transfer) && (step.sends != 0 || step.after != server.state)) {
      report(step, "only a leader acts on a Transfer, and only to another member" + cite("4g.2"),
             (step.sends != 0 ? "sends a message" : describe_change(step)) +
                 " on a Transfer that it should ignore");
    }
    return;
  }

  if (!role_state.transferred) role_state.refuses_until = step.now + min_timeout();
  role_state.transferred = server.active_time;
  transfers_.insert(server.state.term);
}

void InvariantChecker::check_output(const Change& step, const Output& output) {
  Server& server = step.server;
  const Term term = step.after.term;

  if (const auto* refused = std::get_if<NotLeader>(&output)) {
    const auto& since = server.role_state.transferred;
    const bool is_transferring =
        since && server.active_time <= *since + max_timeouts_in_transfer * config_.election_timeout;
    if (checks(transfers_.empty() ? ExtraRule::refused_proposals : ExtraRule::transfer) &&
        step.cause == Step::Cause::input && step.after.role == Role::leader && !is_transferring) {
      report(
          step,
          transfers_.empty() ? "a leader accepts every proposal" + cite("4b.8")
                             : "a leader rejects proposals only during a transfer of its term" +
                                   cite("4g.1", "4g.2"),
          describe("rejects {} as leader of term {}", in_quotes(refused->command), number(term)));
    }

    // After a transfer, NotLeader may name the target instead of the leader.
    if (!refused->leader || !transfers_.empty()) return;
    if (checks(ExtraRule::refused_proposals) &&
        (!leaders_.contains(term) || leaders_[term].id != refused->leader)) {
      const Description actual = leaders_.contains(term)
                                     ? "whose leader is " + name(leaders_.at(term).id)
                                     : "which has had no leader";
      // The name is only advice, so a wrong one delays a client but loses nothing.
      report(step,
             "NotLeader names only the leader of the current term" +
                 cite("4b.8").as(FailureKind::progress),
             about_field(step.id, "term") +
                 describe("names {} in term {}, {}", name(*refused->leader), number(term), actual));
    }
  }

  if (const auto* none = std::get_if<NoRead>(&output)) server.reads.erase(none->number);
  const auto* at = std::get_if<ReadAt>(&output);
  if (at == nullptr || !server.reads.contains(at->number)) return;
  const auto [arrived, latest_term] = server.reads.extract(at->number).mapped();

  std::size_t confirmed = 0;
  for (const auto& [id, answered] : server.role_state.acknowledged) {
    const bool is_leased = config_.reads == Reads::lease && answered.step > 0 &&
                           arrived.time <= answered.time + config_.election_timeout;
    confirmed += id != step.id && (answered.step >= arrived.step || is_leased);
  }

  static const Violation rule =
      "a leader needs a lease, or a majority's replies after the read" + cite("4e.1", "4e.4");
  if (!is_majority(confirmed)) {
    report(step, rule, "answers a read with fewer replies");
  }
  if (latest_term > server.state.term) {
    report(step, rule,
           "answers a read that arrived when another server already led in a later term");
  }
}

/// Unlike the other checks, this one runs after `step.server` has been updated.
void InvariantChecker::check_timers(const Change& step) {
  Server& server = step.server;
  if (step.after.role != Role::leader) {
    const bool has_time =
        server.active_time <= server.active_time_as_leader + config_.election_timeout + slack();
    if (checks(ExtraRule::refused_reads) && !server.reads.empty() && !has_time) {
      report(step,
             "a leader that steps down rejects all waiting reads within election_timeout" +
                 cite("4e.5"),
             "still has a read waiting");
    }

    if (server.timers.empty()) {
      report(step, "a server needs a timer to start an election" + cite("4a.6"),
             about_field(step.id, "role") +
                 describe("is a {} with no timer running", name_of(step.after.role)));
      return;
    }

    if (!checks(ExtraRule::election_timer)) return;
    Duration soonest = Duration::max();
    for (const auto& [bytes, timer] : server.timers) soonest = std::min(soonest, timer.longest);
    if (soonest > 2 * config_.election_timeout + slack()) {
      report(step, "a server starts an election within twice election_timeout" + cite("4a.6"),
             describe("is a {} whose shortest timer can take {}", name_of(step.after.role),
                      codec::duration_text(soonest)));
    }
    return;
  }

  for (const NodeId id : config_.servers) {
    const Duration sent = server.role_state.sent.try_emplace(id, server.active_time).first->second;
    const Duration deadline = sent + max_silent_intervals * config_.heartbeat_interval;
    if (checks(ExtraRule::heartbeats) && id != step.id && server.active_time > deadline) {
      const Duration silence = max_silent_intervals * config_.heartbeat_interval;
      report(step,
             "a leader sends to each server in every heartbeat_interval" + cite("4a.7", "4b.7"),
             about_messages({.from = step.id, .since = world_.now() - silence}) +
                 describe("has sent {} nothing for {}", name(id),
                          count_of(max_silent_intervals, "interval")));
    }
  }
}

}  // namespace octet::raft::grader
