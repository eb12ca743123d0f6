#include "raft.h"

#include "runtime/check.h"

/// Leader election (§5.2). A server votes once per term, and any two majorities share a server, so
/// each term has at most one leader.
namespace octet::raft {

/// Starts an election, because we haven't heard from a leader or our last election had no winner.
void Raft::on(const ElectionTimeout&, Context& ctx) {
  OCTET_CHECK(role_ != Role::leader, "a leader never starts an election");
  current_term_ = current_term_ + 1;
  voted_for_ = ctx.id();
  persist_term_and_vote(ctx);

  role_ = Role::candidate;
  leader_.reset();
  votes_ = {ctx.id()};
  reset_election_timer(ctx);

  const RequestVote request{.term = current_term_,
                            .last_log_index = log_.last_index(),
                            .last_log_term = log_.last_term()};
  for (const NodeId server : config_.servers) {
    if (server != ctx.id()) ctx.send(server, request);
  }
  if (votes_.size() >= majority()) become_leader(ctx);  // a lone server wins immediately
}

/// Votes for the term's first candidate whose log is at least as up to date as ours. Since every
/// committed entry is on a majority, a candidate that lacks one can't win (§5.4.1).
void Raft::on(const RequestVote& request, NodeId candidate, Context& ctx) {
  update_term(request.term, ctx);

  const bool can_vote = !voted_for_ || voted_for_ == candidate;
  const bool is_up_to_date = log_.is_up_to_date(request.last_log_index, request.last_log_term);
  const bool granted = request.term == current_term_ && can_vote && is_up_to_date;
  if (granted) {
    // The vote has to be durable before we reply, or a restart could let us vote twice in a term.
    voted_for_ = candidate;
    persist_term_and_vote(ctx);
    reset_election_timer(ctx);
  }

  ctx.send(candidate, VoteReply{.term = current_term_, .granted = granted});
}

void Raft::on(const VoteReply& vote, NodeId voter, Context& ctx) {
  update_term(vote.term, ctx);
  if (role_ != Role::candidate || vote.term != current_term_ || !vote.granted) return;

  votes_.insert(voter);  // a set, because the network can duplicate a vote
  if (votes_.size() >= majority()) become_leader(ctx);
}

void Raft::become_leader(Context& ctx) {
  OCTET_CHECK(role_ == Role::candidate && voted_for_ == ctx.id(), "only a candidate can win");
  role_ = Role::leader;
  leader_ = ctx.id();
  ctx.cancel_timer(ElectionTimeout{});

  // We guess that each follower has our entire log, but count on nothing until it replies.
  for (const NodeId server : config_.servers) {
    if (server != ctx.id()) followers_[server] = {.next = log_.last_index() + 1, .match = Index{0}};
  }

  // Entries from earlier terms can only be committed together with an entry from our own term,
  // which is why we append a no-op instead of waiting for the next proposal (§8).
  append("", ctx);
  send_heartbeats(ctx);
}

}  // namespace octet::raft
