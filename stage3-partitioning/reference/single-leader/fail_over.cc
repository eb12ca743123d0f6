#include <algorithm>
#include <utility>

#include "replica.h"

namespace octet::single_leader {

/// Persisting a promise to ourselves ensures that we coordinate an epoch at most once, and thus
/// choose at most one leader, even across crashes.
void Replica::on(const FailOver& order, Context& ctx) {
  if (order.epoch <= promise_.epoch) return;

  promise({order.epoch, ctx.id()}, ctx);
  fail_over_ = FailOverRound{.ends = {{ctx.id(), log_.end()}}};
  retry_fail_over(ctx);
  choose_leader(ctx);  // our own promise might be enough
}

void Replica::retry_fail_over(Context& ctx) {
  if (fail_over_->chosen) {
    ctx.send(*fail_over_->chosen, BecomeLeader{promise_.epoch});
  } else {
    for (const NodeId replica : config_.replicas) {
      if (!fail_over_->ends.contains(replica)) ctx.send(replica, Fence{promise_.epoch});
    }
  }
  ctx.set_timer(RetryTimeout{}, config_.retry_interval);
}

void Replica::on(const Fence& fence, NodeId initiator, Context& ctx) {
  if (is_stale(fence.epoch)) {
    ctx.send(initiator, Refused{promise_.epoch});
    return;
  }
  if (promise_.epoch < fence.epoch || !promise_.to) promise({fence.epoch, initiator}, ctx);
  if (promise_.to != initiator) return;
  ctx.send(initiator, Promised{promise_.epoch, log_.end()});
}

void Replica::on(const Promised& promised, NodeId replica, Context& ctx) {
  if (!fail_over_ || fail_over_->chosen || promised.epoch != promise_.epoch) return;
  fail_over_->ends[replica] = promised.end;
  choose_leader(ctx);
}

/// Returns the size of a failover quorum. We need a majority so that competing coordinators of an
/// epoch share a replica, which will promise to just one. The quorum also has to overlap every
/// write quorum in order to find all acknowledged writes (3c.10).
std::size_t Replica::promises_needed() const {
  const std::size_t replicas = config_.replicas.size();
  const std::size_t majority = replicas / 2 + 1;
  if (config_.min_replicas == 1) return majority;  // asynchronous mode is allowed to lose writes
  return std::max(majority, replicas - config_.min_replicas + 1);
}

/// Chooses the most up-to-date log, comparing the last entry's epoch first and length second (Raft,
/// §5.4.1). If min_replicas > 1, the leader of that epoch held all previously acknowledged writes.
/// A log ending in an earlier epoch can be longer, but its extra entries were never acknowledged.
void Replica::choose_leader(Context& ctx) {
  if (fail_over_->ends.size() < promises_needed()) return;

  const auto best = std::ranges::max_element(fail_over_->ends, {}, [&](const auto& promised) {
    const auto& [replica, end] = promised;
    return std::pair(end, replica == ctx.id());  // prefer ourselves in a tie
  });

  if (best->first == ctx.id()) {
    become_leader(ctx);
    return;
  }
  fail_over_->chosen = best->first;
  retry_fail_over(ctx);
}

void Replica::on(const BecomeLeader& order, NodeId initiator, Context& ctx) {
  if (is_stale(order.epoch)) {
    ctx.send(initiator, Refused{promise_.epoch});
    return;
  }
  if (promise_ != Promise{order.epoch, initiator}) return;
  // Ignore a duplicate if we have already led this epoch, possibly before a restart.
  if (log_.end().epoch == order.epoch) return;
  become_leader(ctx);
}

/// Opens the epoch with a no-op entry, because committing it also commits the entries inherited
/// from earlier epochs (see advance_commit_index).
void Replica::become_leader(Context& ctx) {
  role_ = Role::leader;
  leader_ = ctx.id();
  fail_over_.reset();

  for (const NodeId replica : config_.replicas) {
    if (replica != ctx.id()) followers_[replica] = {.next = log_.last() + 1};
  }

  append({promise_.epoch, std::nullopt}, ctx);
  ctx.set_timer(RetryTimeout{}, config_.retry_interval);
}

}  // namespace octet::single_leader
