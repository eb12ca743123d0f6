#include <algorithm>

#include "replica.h"

/// How the leader maintains the in-sync replica set (ISR) and the high watermark.
namespace octet::topics {

bool Replica::is_caught_up(const Follower& follower, Time now) const {
  return now - follower.caught_up_at < config_.max_lag;
}

/// Drops our state about followers at the start of an epoch.
///
/// We keep the state of followers that stay in the ISR under the same leader. Otherwise, a follower
/// in a crash loop would never appear to lag, because each restart creates a new epoch. If we
/// missed an epoch, however, we drop everything, since even healthy followers couldn't fetch from
/// us.
void Replica::forget_followers(const LeaderAndIsr& decision) {
  if (leader_ != decision.leader || decision.epoch != epoch_ + 1) followers_.clear();
  std::erase_if(followers_, [&](const auto& entry) {
    return !in_sync_.contains(entry.first) || !decision.in_sync.contains(entry.first);
  });
}

void Replica::on(const IsrCheckTimeout&, Context& ctx) {
  if (!is_leader(ctx)) return;
  maybe_alter_isr(ctx);
  advance_high_watermark(ctx);
  ctx.set_timer(IsrCheckTimeout{}, config_.max_lag / 4);
}

/// Proposes a new ISR if a follower has fallen behind or caught up. We repeat the same proposal
/// until the next epoch, because the controller might already have accepted it.
void Replica::maybe_alter_isr(Context& ctx) {
  if (pending_isr_.empty()) {
    std::set<NodeId> isr = {ctx.id()};
    for (const auto& [id, follower] : followers_) {
      const bool has_all = in_sync_.contains(id) || follower.end >= high_watermark_;
      if (has_all && is_caught_up(follower, ctx.now())) isr.insert(id);
    }
    if (isr == in_sync_) return;
    pending_isr_ = isr;
  }
  ctx.emit(AlterIsr{epoch_, pending_isr_});
}

/// Commits the records stored by every replica that could become the next leader, which includes
/// not only the ISR but also the followers that are about to join it.
void Replica::advance_high_watermark(Context& ctx) {
  if (in_sync_.size() < config_.min_in_sync) return;

  Offset committed = log_.end();
  for (const auto& [id, follower] : followers_) {
    const bool counts =
        in_sync_.contains(id) || pending_isr_.contains(id) || is_caught_up(follower, ctx.now());
    if (counts) committed = std::min(committed, follower.end);
  }

  if (committed > high_watermark_) {
    high_watermark_ = committed;
    ctx.emit(HighWatermarkAdvanced{high_watermark_});
  }

  const auto end = pending_acks_.upper_bound(high_watermark_);
  for (auto response = pending_acks_.begin(); response != end; ++response) {
    ctx.emit(response->second);
  }
  pending_acks_.erase(pending_acks_.begin(), end);
}

}  // namespace octet::topics
