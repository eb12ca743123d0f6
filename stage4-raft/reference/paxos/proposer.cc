#include "proposer.h"

#include <algorithm>

#include "ballots.h"

namespace octet::paxos {

/// Recovers the last ballot, since reusing a ballot could associate it with two different values.
void Proposer::start(std::span<const Protocol::Record> recovered, Context&) {
  if (!recovered.empty()) highest_ = std::get<LastTried>(recovered.back()).ballot;
}

void Proposer::on(const Propose& proposal, Context& ctx) {
  proposal_ = proposal.value;
  begin_ballot(ctx);
}

void Proposer::on(const RetryTimeout&, Context& ctx) {
  begin_ballot(ctx);
}

void Proposer::begin_ballot(Context& ctx) {
  ballot_ = highest_ = ballot_above(highest_, ctx.id(), config_.proposers);
  promisers_.clear();
  last_vote_ = {};
  voters_.clear();

  ctx.persist(LastTried{ballot_});
  for (const NodeId acceptor : config_.acceptors) ctx.send(acceptor, Prepare{ballot_});

  // Randomizing the timeout prevents dueling proposers from preempting each other forever.
  ctx.set_timer(RetryTimeout{}, config_.retry_timeout, 2 * config_.retry_timeout);
}

void Proposer::on(const Promise& promise, NodeId acceptor, Context& ctx) {
  const bool is_in_phase_2 = promisers_.size() >= config_.majority();
  if (promise.ballot != ballot_ || is_in_phase_2) return;

  promisers_.insert(acceptor);
  if (promise.vote && promise.vote->ballot > last_vote_.ballot) last_vote_ = *promise.vote;
  if (promisers_.size() < config_.majority()) return;

  const Vote vote{ballot_, value()};
  for (const NodeId each : config_.acceptors) ctx.send(each, Accept{vote});
}

void Proposer::on(const Accepted& accepted, NodeId acceptor, Context& ctx) {
  if (accepted.vote.ballot != ballot_) return;
  voters_.insert(acceptor);
  if (voters_.size() >= config_.majority()) ctx.cancel_timer(RetryTimeout{});
}

void Proposer::on(const Nack& nack, NodeId, Context&) {
  highest_ = std::max(highest_, nack.promised);
}

Proposer::Phase Proposer::phase() const {
  if (ballot_ == Ballot{0}) return Phase::idle;
  if (voters_.size() >= config_.majority()) return Phase::done;
  return promisers_.size() >= config_.majority() ? Phase::accepting : Phase::preparing;
}

/// Returns the value to propose. If a lower ballot has chosen a value, the highest-ballot vote
/// carries that value, and so we can use our own only when no acceptor reported a vote (P2c).
const std::string& Proposer::value() const {
  return last_vote_.ballot == Ballot{0} ? proposal_ : last_vote_.value;
}

}  // namespace octet::paxos
