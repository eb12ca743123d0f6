#include "multi_paxos.h"

/// One promise covers all slots. Each slot has its own vote, so an acceptor may have gaps.
namespace octet::multi_paxos {

void MultiPaxos::on(const Prepare& prepare, NodeId candidate, Context& ctx) {
  if (!promise_or_nack(prepare.ballot, candidate, ctx)) return;
  ctx.send(candidate, Promise{promised_, chosen_.last_index(), votes()});
}

void MultiPaxos::on(const Accept& accept, NodeId leader, Context& ctx) {
  if (!promise_or_nack(accept.vote.ballot, leader, ctx)) return;
  leader_ = leader;
  // A slot that it has learned needs no vote, but the leader may need the answer for its majority.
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

/// Takes part in the ballot of another server, unless it has promised a higher one.
bool MultiPaxos::promise_or_nack(Ballot ballot, NodeId proposer, Context& ctx) {
  if (ballot < promised_) {
    ctx.send(proposer, Nack{promised_});
    return false;
  }
  promise(ballot, ctx);
  return true;
}

/// Gives the owner of the ballot time to lead. A higher ballot ends this server's own attempt.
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
  if (votes_[vote.slot] == vote) return;  // a repeated Accept must not keep a slow disk busy
  votes_[vote.slot] = vote;
  ctx.persist(Voted{vote, chosen_.last_index()});
}

std::vector<Vote> MultiPaxos::votes() const {
  std::vector<Vote> all;
  for (const auto& [slot, vote] : votes_) all.push_back(vote);
  return all;
}

}  // namespace octet::multi_paxos
