#include <algorithm>

#include "graders/stage4-raft/invariant_checker.h"
#include "runtime/describe.h"

/// Checks terms, votes and elections.
namespace octet::raft::grader {
namespace {

/// For this many election timeouts after hearing from a leader, a server may ignore candidates (a
/// free choice in 4a.2). Its own election timer fires after at most two.
constexpr int max_timeouts_ignoring_candidates = 3;

}  // namespace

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

}  // namespace octet::raft::grader
