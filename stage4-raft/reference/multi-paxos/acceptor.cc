#include "multi_paxos.h"

/// The acceptor role. An acceptor makes one promise that covers all slots, but votes in each slot
/// separately and might miss some slots.
namespace octet::multi_paxos {

void MultiPaxos::on(const Prepare& prepare, NodeId candidate, Context& ctx) {
  if (!promise_or_nack(prepare.ballot, candidate, ctx)) return;
  ctx.send(candidate, Promise{promised_, chosen_.last_index(), votes()});
}

void MultiPaxos::on(const Accept& accept, NodeId leader, Context& ctx) {
  if (!promise_or_nack(accept.vote.ballot, leader, ctx)) return;
  leader_ = leader;

  // We don't vote in a slot that we have already learned, but we still reply because the leader
  // might need us for a majority.
  if (accept.vote.slot >= next_to_learn()) vote(accept.vote, ctx);
  ctx.send(leader, Accepted{promised_, accept.vote.slot});

  learn_from_leader(accept.commit_index, ctx);
}

void MultiPaxos::on(const Heartbeat& heartbeat, NodeId leader, Context& ctx) {
  if (!promise_or_nack(heartbeat.ballot, leader, ctx)) return;
  leader_ = leader;
  learn_from_leader(heartbeat.commit_index, ctx);
  if (heartbeat.commit_index >= next_to_learn()) ctx.send(leader, FetchChosen{next_to_learn()});
}

/// Joins another server's ballot, or sends a Nack and returns false if we promised a higher one.
bool MultiPaxos::promise_or_nack(Ballot ballot, NodeId proposer, Context& ctx) {
  if (ballot < promised_) {
    ctx.send(proposer, Nack{promised_});
    return false;
  }
  promise(ballot, ctx);
  return true;
}

/// Promises `ballot` and resets the election timer to give the ballot's owner time to lead. Moving
/// to a higher ballot also abandons any attempt of our own.
void MultiPaxos::promise(Ballot ballot, Context& ctx) {
  ctx.set_timer(ElectionTimeout{}, config_.election_timeout, 2 * config_.election_timeout);
  if (ballot == promised_) return;

  promised_ = ballot;
  ctx.persist(Promised{ballot});

  role_ = Role::follower;
  leader_.reset();
  promisers_.clear();
  last_votes_.clear();
  voters_.clear();
  waiting_.clear();
}

void MultiPaxos::vote(const Vote& vote, Context& ctx) {
  if (votes_[vote.slot] == vote) return;  // avoid a disk write for each retransmitted Accept
  votes_[vote.slot] = vote;
  ctx.persist(Voted{vote, chosen_.last_index()});
}

std::vector<Vote> MultiPaxos::votes() const {
  std::vector<Vote> all;
  for (const auto& [slot, vote] : votes_) all.push_back(vote);
  return all;
}

}  // namespace octet::multi_paxos
