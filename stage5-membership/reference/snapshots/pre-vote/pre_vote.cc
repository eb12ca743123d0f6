#include <algorithm>

#include "election/raft.h"

/// Pre-vote (dissertation, §9.6): before starting an election, a server checks that it could win.
/// Without this check, a partitioned server would keep incrementing its term in elections that it
/// can't win, and would then depose a healthy leader on rejoining the cluster.
namespace octet::raft {

/// Polls our peers without changing the term or persisting anything. Replies to earlier polls will
/// be ignored from now on.
void Raft::start_pre_vote(Context& ctx) {
  leader_.reset();
  reject_reads(ctx);
  reset_election_timer(ctx);  // retry if too few servers agree

  pre_vote_request_ = {.term = current_term_ + 1,
                       .last_log_index = log_.last_index(),
                       .last_log_term = log_.last_term(),
                       .sent_at = ctx.now()};
  pre_votes_ = {ctx.id()};

  for (const NodeId server : members()) {
    if (server != ctx.id()) ctx.send(server, pre_vote_request_);
  }

  if (is_majority(pre_votes_)) become_candidate(Campaign::election, ctx);
}

/// Reports whether we would vote for the requester, without actually casting a vote. We include our
/// term in the reply because a requester that is stuck in an earlier term would otherwise never
/// catch up, and every one of its requests would fail.
void Raft::on(const RequestPreVote& request, NodeId requester, Context& ctx) {
  if (has_active_leader(ctx)) return;

  const bool granted = request.term > current_term_ &&
                       log_.is_up_to_date(request.last_log_index, request.last_log_term);  // §5.4.1
  ctx.send(requester, PreVoteReply{.term = current_term_, .request = request, .granted = granted});
}

/// Records a pre-vote, unless the term has changed or we have heard from a leader since polling.
void Raft::on(const PreVoteReply& reply, NodeId voter, Context& ctx) {
  update_term(reply.term, ctx);
  const bool is_pre_candidate = !leader_ && pre_vote_request_.term == current_term_ + 1;
  if (!is_pre_candidate || reply.request != pre_vote_request_ || !reply.granted) return;

  pre_votes_.insert(voter);
  if (is_majority(pre_votes_)) become_candidate(Campaign::election, ctx);
}

bool Raft::has_active_leader(const Context& ctx) const {
  return role_ == Role::leader || ctx.now() < last_contact_ + config_.election_timeout;
}

}  // namespace octet::raft
