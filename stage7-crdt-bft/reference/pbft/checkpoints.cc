#include "replica.h"

/// Replicas agree on their state from time to time, and forget what has led to it (§4.3).
namespace octet::pbft {

void Replica::take_checkpoint(ReplicaContext& ctx) {
  snapshots_[last_executed_] = service_;
  const Checkpoint checkpoint{last_executed_, digest_of(service_)};
  const SignedCheckpoint message{checkpoint, config_.keys.sign(checkpoint)};
  multicast(message, ctx);
  on(message, ctx.id(), ctx);
}

void Replica::on(const SignedCheckpoint& message, NodeId from, ReplicaContext& ctx) {
  const auto& [checkpoint, signature] = message;
  if (!is_replica(from) || !config_.keys.is_signed(checkpoint, from, signature)) return;
  SignedCheckpoint& latest = checkpoints_[from];
  if (checkpoint.sequence <= latest.checkpoint.sequence) return;
  latest = message;
  StableCheckpoint stable{checkpoint, {}};
  for (const auto& [replica, other] : checkpoints_) {
    if (other.checkpoint == checkpoint) stable.signatures.emplace(replica, other.signature);
  }
  if (stable.signatures.size() < quorum()) return;
  collect_garbage(stable);
  propose(ctx);  // there is room for more
}

/// Another replica knows a later checkpoint. The messages that prove it may have been lost here.
void Replica::adopt_checkpoint(const StableCheckpoint& stable, ReplicaContext& ctx) {
  const bool is_later = stable.checkpoint.sequence > stable_.checkpoint.sequence;
  if (!is_later || !is_valid(stable)) return;
  collect_garbage(stable);
  propose(ctx);
}

/// Forgets what is older than this checkpoint. The messages of the last interval stay, because this
/// replica or another one may not have got so far.
void Replica::collect_garbage(const StableCheckpoint& stable) {
  const std::uint64_t sequence = stable.checkpoint.sequence;
  if (sequence <= stable_.checkpoint.sequence) return;
  stable_ = stable;
  log_.erase(log_.begin(), log_.upper_bound(sequence - config_.checkpoint_interval));
  snapshots_.erase(snapshots_.begin(), snapshots_.lower_bound(sequence));
}

bool Replica::is_valid(const StableCheckpoint& stable) const {
  return stable.checkpoint.sequence == 0 || has_quorum(stable.checkpoint, stable.signatures);
}

}  // namespace octet::pbft
