#include "replica.h"

/// To recover from message loss, for example during a network partition, each replica periodically
/// reports how far it has executed, and peers respond by sending whatever it has missed.
namespace octet::pbft {

void Replica::on(const StatusTimeout& timer, ReplicaContext& ctx) {
  multicast(Status{last_executed_, stable_, checkpoints_[ctx.id()]}, ctx);
  ctx.set_timer(timer, config_.request_timeout / 2);
}

void Replica::on(const Status& status, NodeId from, ReplicaContext& ctx) {
  if (!is_replica(from)) return;
  on(status.latest, from, ctx);
  adopt_checkpoint(status.stable, ctx);

  if (is_changing_view_) ctx.send(from, view_changes_.at(ctx.id()));
  const auto snapshot = snapshots_.find(stable_.checkpoint.sequence);
  const auto needed = log_.find(status.executed + 1);
  const bool is_forgotten = needed == log_.end() || !needed->second.committed;
  if (is_forgotten && snapshot != snapshots_.end() && status.executed < snapshot->first) {
    ctx.send(from, Snapshot{stable_, snapshot->second});
  }

  for (auto next = log_.upper_bound(status.executed); next != log_.end(); ++next) {
    retransmit(next->second, from, ctx);
  }
}

/// Sends the slot's commit certificate if there is one, and otherwise resends our own messages.
void Replica::retransmit(const Slot& slot, NodeId to, ReplicaContext& ctx) {
  if (slot.committed) {
    ctx.send(to, *slot.committed);
    return;
  }

  if (!slot.own) return;
  const auto& [phase, view, sequence, digest] = *slot.own;

  if (primary_of(view) == ctx.id()) ctx.send(to, PrePrepare{view, sequence, slot.batch});
  ctx.send(to, slot.prepares.at(ctx.id()));
  const auto commit = slot.commits.find(ctx.id());
  if (commit != slot.commits.end()) ctx.send(to, commit->second);
}

void Replica::on(const Certificate& committed, NodeId, ReplicaContext& ctx) {
  const Vote& vote = committed.vote;
  if (vote.phase != Phase::commit || !is_within_watermarks(vote.sequence) || !is_valid(committed)) {
    return;
  }

  log_[vote.sequence].committed = committed;
  execute(ctx);
}

void Replica::on(const Snapshot& snapshot, NodeId, ReplicaContext& ctx) {
  const auto& [proof, service] = snapshot;
  const std::uint64_t sequence = proof.checkpoint.sequence;
  if (sequence <= last_executed_ || !is_valid(proof)) return;
  if (digest_of(service) != proof.checkpoint.state) return;

  service_ = service;
  last_executed_ = sequence;
  collect_garbage(proof);
  snapshots_[sequence] = service;
  execute(ctx);
}

}  // namespace octet::pbft
