#include "raft.h"

namespace octet::raft {

/// Starts an election in a new term (§5.2). A server that is no member needs no leader. But while
/// the change that removed it is not committed, nobody else may be able to win (dissertation,
/// §4.2.2).
void Raft::on(const ElectionTimeout&, Context& ctx) {
  if (!members().contains(ctx.id()) && !is_being_removed(ctx.id())) return;
  role_ = Role::candidate;
  leader_.reset();
  set_term_and_vote(current_term_ + 1, ctx.id(), ctx);
  votes_ = {ctx.id()};
  wait_for_leader(ctx);  // a split vote needs another election
  const RequestVote request{.term = current_term_,
                            .last_log_index = log_.last_index(),
                            .last_log_term = log_.last_term()};
  for (const NodeId server : members()) {
    if (server != ctx.id()) ctx.send(server, request);
  }
  if (is_majority(votes_)) lead(ctx);  // the only member
}

/// A removed server may not know that it is removed, and start elections forever. So servers that
/// hear a leader ignore all candidates and their terms (§6).
void Raft::on(const RequestVote& request, NodeId candidate, Context& ctx) {
  if (hears_leader(ctx)) return;
  observe(request.term, ctx);
  const bool is_free = voted_for_.value_or(candidate) == candidate;
  const bool granted =
      request.term == current_term_ && is_free &&
      log_.is_behind_or_equal(request.last_log_index, request.last_log_term);  // §5.4.1
  if (granted) {
    set_term_and_vote(current_term_, candidate, ctx);
    wait_for_leader(ctx);
  }
  ctx.send(candidate, Vote{.term = current_term_, .granted = granted});
}

bool Raft::hears_leader(const Context& ctx) const {
  return role_ == Role::leader || (leader_ && ctx.now() < heard_ + config_.election_timeout);
}

void Raft::on(const Vote& vote, NodeId voter, Context& ctx) {
  observe(vote.term, ctx);
  if (role_ != Role::candidate || vote.term != current_term_ || !vote.granted) return;
  votes_.insert(voter);
  if (is_majority(votes_)) lead(ctx);
}

void Raft::lead(Context& ctx) {
  role_ = Role::leader;
  leader_ = ctx.id();
  ctx.cancel_timer(ElectionTimeout{});
  for (const NodeId server : members()) {
    if (server != ctx.id()) followers_[server] = {.next = log_.last_index() + 1};
  }
  ctx.set_timer(HeartbeatDue{}, config_.heartbeat_interval);
  append({}, ctx);  // when it is committed, so are the entries before it (§5.4.2, §8)
}

}  // namespace octet::raft
