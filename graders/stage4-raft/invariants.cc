#include <algorithm>

#include "graders/stage4-raft/invariant_checker.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

namespace octet::raft::grader {
namespace {

// The rules below give times that a server must meet, but it can act only when it handles an event.
// These tolerances are generous enough for any way of keeping time.

/// For this many election timeouts after hearing from a leader, a server may ignore candidates (a
/// free choice in 4a.2). Its own election timer fires after at most two.
constexpr int max_timeouts_ignoring_candidates = 3;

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

/// We can't read the reply, so we describe what the View shows after a step that `votes`.
Description InvariantChecker::describe_vote(const Change& step) {
  const std::uint64_t term = number(step.after.term);
  return about_field(step.id, "voted_for") +
         (step.server.state.vote == step.from
              ? describe("carries voted_for = {} over into term {}", step.from, term)
              : describe("sets voted_for to {} in term {}", step.from, term));
}

void InvariantChecker::check_terms(const Change& step) {
  const Message& message = *step.message;
  const State& sender = message.sender;
  const State& before = step.server.state;
  const auto is_behind = [&](const char* after_what) {
    return about_field(step.id, "term") + describe("is in term {} after {} that {} sent in term {}",
                                                   number(step.after.term), after_what,
                                                   name(step.from), number(sender.term));
  };

  if (step.after.term < before.term) {
    report(step, "terms never decrease" + cite("4a.2"),
           about_field(step.id, "term") + describe("goes back from term {} to term {}",
                                                   number(before.term), number(step.after.term)));
  }
  if (step.is_from_leader() && sender.term < before.term && step.after != before) {
    const Citation rule = transfers_.empty() ? cite("4a.2") : cite("4a.2", "4g.3");
    report(
        step, "messages of an earlier term change nothing" + rule,
        describe("{} in term {}, on a message that {} sent as leader of term {}",
                 describe_change(step), number(before.term), name(step.from), number(sender.term)));
  }

  const Time ignores_until =
      step.server.leader_seen_at + max_timeouts_ignoring_candidates * config_.election_timeout;
  const bool may_ignore = before.role == Role::leader || step.now <= ignores_until;
  if (message.is_vote_request && !may_ignore && step.after.term < sender.term) {
    report(step, "a server without a leader adopts the later term of a candidate" + cite("4a.2"),
           is_behind("a request"));
  }

  if (!only_replicates_) return;
  if (before.role == Role::leader && step.is_reply_to_leader() &&
      message.request->sender.term == before.term) {
    if (checks(ExtraRule::terms_of_replies) && step.after.term < sender.term) {
      report(
          step,
          "a reply carries the term of its sender, and a leader adopts a later one" + cite("4a.2"),
          is_behind("a reply"));
    }
  }

  const RoleState& role_state = step.server.role_state;
  if (role_state.requested_at && role_state.vote_requests.contains(message.request) &&
      message.request->is_pre_vote) {
    // Allow a lag of one term, since a server that is already in the next term can grant the
    // pre-vote.
    if (checks(ExtraRule::pre_vote) && step.after.term + 1 < sender.term) {
      report(step, "a pre-candidate learns the current term from the responses" + cite("4f.3"),
             is_behind("a response"));
    }
  }

  if (!message.is_request || sender.term < before.term) return;
  if (step.after.term < sender.term) {
    report(step, "a server adopts the later term of a leader" + cite("4a.2"),
           is_behind("a request"));
  }
  if (step.after.role != Role::follower) {
    report(step,
           "a server follows when it sees a later term, or the leader of its term" + cite("4a.2"),
           about_field(step.id, "role") +
               describe("is a {} after a request from {}, the leader of term {}",
                        name_of(step.after.role), name(step.from), number(sender.term)));
  }
}

void InvariantChecker::check_votes(const Change& step) {
  Server& server = step.server;
  const State& sender = step.message->sender;
  const bool is_ahead = is_pre_vote_without_leader(step) && server.state.term > sender.term + 1;
  if (checks(ExtraRule::pre_vote) && step.sends == 0 && (is_ahead || must_grant(step))) {
    report(step,
           "a server without a leader must answer a pre-vote request if it can grant it or is in a "
           "later term" +
               cite("4f.2", "4f.3"),
           "does not answer");
  }

  if (!step.votes) return;
  if (sender.term < step.after.term) {
    report(step, "a server rejects a candidate of an earlier term" + cite("4a.2"),
           describe("{}, on a message from term {}", describe_vote(step), number(sender.term)));
  }
  if (step.after.end > sender.end) {
    Description comparison = "is longer than the candidate's, and ends in the same term";
    if (sender.end.second == 0) {
      comparison = "has entries and the candidate's is empty";
    } else if (step.after.end.first != sender.end.first) {
      comparison = describe("ends in term {}, and the candidate's in term {}",
                            number(step.after.end.first), number(sender.end.first));
    }
    report(step,
           "a server votes only for a log that is at least as up to date as its own" + cite("4a.5"),
           describe("{}, although its log {}", describe_vote(step), comparison) +
               about_field(step.id, "log"));
  }

  if (transfers_.contains(server.lease_term) ||
      transfers_.contains(Term{number(sender.term) - 1})) {
    server.lease_until = {};
  }
  const auto leader = leaders_.find(server.lease_term);
  const bool is_other = leader == leaders_.end() || leader->second.id != step.from;
  if (config_.reads == Reads::lease && is_other && step.now < server.lease_until) {
    report(
        step,
        "a server votes for no other server within election_timeout after a leader's request or a "
        "restart" +
            cite("4e.4"),
        describe_vote(step) + " before that time has passed");
  }
}

/// Checks that a vote isn't changed within a term. We allow switching to the term's winner, which
/// can't elect anyone else, and we allow the winner to clear its vote, since it can reject rivals
/// by other means.
void InvariantChecker::check_vote_lasts(const Change& step) {
  if (!step.drops_vote) return;
  const State& now = step.after;

  std::optional<NodeId> winner;
  if (leaders_.contains(now.term)) winner = leaders_.at(now.term).id;
  if (now.role == Role::leader) winner = step.id;

  if (checks(ExtraRule::lasting_votes) && now.vote.value_or(step.id) != winner) {
    report(step, "a server keeps its one vote for the whole term" + cite("4a.3"),
           describe("changes voted_for from {} to {} within term {}", *step.server.state.vote,
                    now.vote ? mention(*now.vote) : "none", number(now.term)) +
               about_field(step.id, "voted_for"),
           step.server.vote_event);
  }
}

void InvariantChecker::check_new_leader(const Change& step) {
  const Role before = step.server.state.role;
  if (config_.servers.size() == 1 || step.after.role != Role::leader) return;
  if (before == Role::leader && !step.campaigns) return;

  static const Violation rule =
      "only a candidate with a majority of this term's votes becomes leader" + cite("4a.4");
  const std::uint64_t term = number(step.after.term);
  std::set<NodeId> voters = voters_[{step.after.term, step.id}];
  voters.erase(step.id);

  if (step.cause == Step::Cause::start) {
    report(step, rule, describe("starts as leader of term {}", term));
  } else if (step.campaigns) {
    report(step, rule, describe("leads term {} from the moment that it enters that term", term));
  } else if (before != Role::candidate) {
    report(step, rule, describe("goes straight from follower to leader in term {}", term),
           step.server.role_event);
  } else if (shows_votes_ && !is_majority(voters.size())) {
    Description instead =
        describe("leads term {}, in which {} of the {} other servers have had voted_for = {}", term,
                 voters.size(), config_.servers.size() - 1, step.id);
    if (step.message) instead += about_field(step.from, "voted_for");
    report(step, rule, instead, step.server.role_event);
  }
}

void InvariantChecker::check_election(const Change& step) {
  if (config_.servers.size() == 1) return;
  const State& before = step.server.state;
  const RoleState& role_state = step.server.role_state;
  const bool leads = step.after.role == Role::leader;

  const auto yes = std::ranges::count_if(role_state.answers, [](auto each) { return each.second; });
  const bool is_campaigning =
      role_state.requested_at && step.now < *role_state.requested_at + min_timeout();
  // If the server sends itself a vote request over the network, we count its own vote only once the
  // reply has arrived.
  const bool asks_itself = std::ranges::any_of(
      role_state.vote_requests, [&](const Message* each) { return each->to == step.id; });
  const bool has_enough =
      2 * (static_cast<std::size_t>(yes) + (asks_itself ? 0 : 1)) > config_.servers.size();
  if (checks(config_.pre_vote ? ExtraRule::pre_vote : ExtraRule::every_vote_counts) &&
      is_campaigning && has_enough && !leads && step.after.term <= before.term) {
    std::set<NodeId> supporters;
    for (const auto& [id, grants] : role_state.answers) {
      if (grants) supporters.insert(id);
    }
    report(step,
           config_.pre_vote
               ? "a majority elects a candidate or lets a pre-candidate campaign" +
                     cite("4f.2", "4a.4")
               : "a majority elects a candidate" + cite("4a.4").as(FailureKind::progress),
           about_field(step.id, "role") +
               describe("is a {} in term {} after replies from {}, which {}",
                        name_of(step.after.role), number(step.after.term), names(supporters),
                        config_.pre_vote ? "had voted for it or owed it a pre-vote"
                                         : "had it as voted_for"));
  }

  if (!step.campaigns) return;
  if (transfers_.contains(before.term)) {
    if (checks(ExtraRule::transfer) && step.is_from_leader() &&
        step.after.end < step.message->sender.end) {
      report(step, "a leader brings its target up to date first" + cite("4g.1"),
             "is told to start an election while it lacks entries");
    }
    return;
  }

  if (checks(ExtraRule::heartbeats) && role_state.leader_contact &&
      step.now < *role_state.leader_contact + min_timeout()) {
    report(step,
           "a follower waits for election_timeout after each request of its leader" + cite("4a.6"),
           describe("is a {} of term {} only {} ms after one", name_of(step.after.role),
                    number(step.after.term), (step.now - *role_state.leader_contact) / 1ms),
           step.server.contact_event);
  }

  std::set<NodeId> granted;
  for (const Message* request : role_state.vote_requests) {
    if (request->may_be_granted && request->to != step.id) granted.insert(request->to);
  }
  if (checks(ExtraRule::pre_vote) && config_.pre_vote && !is_majority(granted.size())) {
    report(step,
           "a server may start an election only if a majority granted its latest pre-vote request "
           "and it has seen no leader or later term since" +
               cite("4f.2", "4f.3"),
           "starts an election anyway");
  }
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
