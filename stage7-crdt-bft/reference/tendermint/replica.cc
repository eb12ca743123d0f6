#include "replica.h"

#include <algorithm>

/// Implements Algorithm 1 of Buchman, Kwon and Milosevic 2018, to which the line numbers below
/// refer.
namespace octet::tendermint {

/// Loops until no rule is enabled, since firing one rule can enable another.
void Replica::apply_rules(ReplicaContext& ctx) {
  while (commit(ctx) || skip_round() || propose(ctx) || prevote(ctx) || precommit(ctx) ||
         schedule_timeout(ctx)) {
  }
}

/// Implements the first part of StartRound (lines 11 to 13).
void Replica::start_round(std::uint64_t round) {
  round_ = round;
  step_ = Step::propose;
  has_timer_ = false;
}

/// Starts the propose timeout and, on the proposer, proposes the latest block with a quorum of
/// prevotes or else a new one (lines 14 to 21). With no pending commands, we remain idle.
bool Replica::propose(ReplicaContext& ctx) {
  if (step_ != Step::propose || has_timer_ || mempool_.empty()) return false;
  set_timer(ctx);

  if (proposer_of(height_, round_) != ctx.id()) return true;

  Vote proposal{height_, round_, Step::propose, mempool_};
  for (const Vote& valid : votes_with(Step::prevote, quorum())) {  // the latest round wins
    if (valid.block.empty()) continue;
    proposal.block = valid.block;
    proposal.valid_round = valid.round;
  }
  broadcast_vote(proposal, ctx);
  return true;
}

/// Prevotes for this round's proposal, or for nil if we locked on a different block after the
/// proposal's valid round (lines 22 to 33).
bool Replica::prevote(ReplicaContext& ctx) {
  if (step_ != Step::propose) return false;
  const std::vector<Vote> proofs = votes_with(Step::prevote, quorum());

  for (const Vote& proposal : votes_with(Step::propose, 1)) {
    const auto& [height, round, step, block, valid_round] = proposal;
    const Vote proof{height, valid_round, Step::prevote, block};
    const bool is_proven = valid_round == 0 || std::ranges::contains(proofs, proof);
    if (round != round_ || !is_proven) continue;

    const bool is_safe = locked_.round <= valid_round || locked_.block == block;
    vote(Step::prevote, is_safe ? block : Block(), ctx);
    return true;
  }
  return false;
}

/// Precommits after seeing 2f + 1 matching prevotes, locking the block unless it is nil (lines 36
/// to 46).
bool Replica::precommit(ReplicaContext& ctx) {
  if (step_ != Step::prevote) return false;
  for (const Vote& agreed : votes_with(Step::prevote, quorum())) {
    if (agreed.round != round_) continue;
    if (!agreed.block.empty()) locked_ = agreed;
    vote(Step::precommit, agreed.block, ctx);
    return true;
  }
  return false;
}

/// Commits a block with 2f + 1 precommits from any one round (lines 49 to 54).
bool Replica::commit(ReplicaContext& ctx) {
  for (const Vote& agreed : votes_with(Step::precommit, quorum())) {
    if (agreed.block.empty()) continue;
    for (const std::string& command : agreed.block) {
      mempool_.erase(command);
      if (committed_.insert(command).second) ctx.emit(Committed{committed_.size(), command});
    }

    adapt_timeout();
    ++height_;
    locked_ = Vote();
    start_round(1);
    return true;
  }
  return false;
}

/// The paper resets the timeout at every height, so on a slow network a fast Byzantine proposer
/// could choose every block. Instead, we keep the increased timeout until all commands that were
/// pending at the last reset have been committed.
void Replica::adapt_timeout() {
  failed_rounds_ += round_ - 1;
  std::erase_if(overdue_, [this](const auto& command) { return committed_.contains(command); });
  if (!overdue_.empty()) return;
  failed_rounds_ = 0;
  overdue_ = mempool_;
}

/// Catches up once f + 1 replicas are in a later round, since at least one is correct (line 55).
bool Replica::skip_round() {
  if (voters_since(round_ + 1, Step::propose) <= max_faulty()) return false;
  start_round(round_ + 1);
  return true;
}

/// Limits the wait for the remaining votes once 2f + 1 replicas have voted (lines 34 and 47).
bool Replica::schedule_timeout(ReplicaContext& ctx) {
  if (step_ == Step::propose || has_timer_ || voters_since(round_, step_) < quorum()) return false;
  set_timer(ctx);
  return true;
}

/// Gives up on the current step by voting nil or starting the next round (lines 57 to 67).
void Replica::on(const StepTimeout& due, ReplicaContext& ctx) {
  if (due.height != height_ || due.round != round_ || due.step != step_) return;
  if (step_ == Step::propose) {
    vote(Step::prevote, {}, ctx);
  } else if (step_ == Step::prevote) {
    vote(Step::precommit, {}, ctx);
  } else {
    start_round(round_ + 1);
  }
  apply_rules(ctx);
}

void Replica::set_timer(ReplicaContext& ctx) {
  const Duration timeout = (failed_rounds_ + round_) * config_.view_timeout;
  ctx.set_timer(StepTimeout{height_, round_, step_}, std::min(timeout, config_.max_view_timeout));
  has_timer_ = true;
}

void Replica::vote(Step step, const Block& block, ReplicaContext& ctx) {
  step_ = step;
  has_timer_ = false;
  broadcast_vote(Vote{height_, round_, step, block}, ctx);
}

}  // namespace octet::tendermint
