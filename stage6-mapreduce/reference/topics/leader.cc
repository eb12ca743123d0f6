#include <algorithm>
#include <utility>

#include "replica.h"

namespace octet::topics {

/// Resets each follower's known log end, since followers might have truncated their logs in
/// intervening epochs. If the ISR is too small, we reject pending appends, which could otherwise
/// wait indefinitely.
void Replica::become_leader(const std::set<NodeId>& replicas, Context& ctx) {
  const bool keeps_timer = !followers_.empty();  // a reset would postpone the ISR check
  pending_isr_.clear();

  for (const NodeId id : replicas) {
    if (id == ctx.id()) continue;
    const Duration lag = in_sync_.contains(id) ? Duration() : config_.max_lag;
    const Follower initial = {
        .last_fetch_at = ctx.now(), .leader_end = log_.end(), .caught_up_at = ctx.now() - lag};
    Follower& follower = followers_.try_emplace(id, initial).first->second;
    follower.end = 0;
    follower.is_idle = false;
  }

  if (in_sync_.size() < config_.min_in_sync) refuse_pending(Reason::not_enough_replicas, ctx);
  advance_high_watermark(ctx);
  if (!keeps_timer) ctx.set_timer(IsrCheckTimeout{}, config_.max_lag / 4);
}

void Replica::refuse_pending(Reason reason, Context& ctx) {
  for (const auto& [end, response] : pending_acks_) ctx.emit(Refused{response.call, reason});
  pending_acks_.clear();
}

void Replica::on(const Append& append, Context& ctx) {
  const auto refuse = [&](Reason reason) { ctx.emit(Refused{append.call, reason}); };
  if (!is_leader(ctx)) {
    refuse(Reason::not_leader);
    return;
  }
  if (append.acks == Acks::all && in_sync_.size() < config_.min_in_sync) {
    refuse(Reason::not_enough_replicas);
    return;
  }

  std::optional<Offset> offset = log_.producers().offset_of(append.batch);
  if (!offset) {
    const bool has_deleted = log_.start() > 0;
    if (!log_.producers().is_next(append.batch, has_deleted)) {
      refuse(Reason::out_of_order);
      return;
    }
    offset = add(append.batch, ctx);
  }

  const Appended response{append.call, *offset};
  if (append.acks == Acks::leader) {
    ctx.emit(response);
  } else {
    pending_acks_.emplace(*offset + append.batch.count, response);
  }

  advance_high_watermark(ctx);
}

/// Sends the batch to the followers before persisting it, so that all disks write in parallel. If
/// we crash in between, the logs will be reconciled in the next epoch.
Offset Replica::add(Batch batch, Context& ctx) {
  const Offset offset = batch.offset = log_.end();
  Entry entry{epoch_, std::move(batch)};
  log_.append(entry);
  for (auto& [id, follower] : followers_) send_records(id, follower, ctx);
  ctx.persist(std::move(entry));
  return offset;
}

void Replica::on(const Read& read, Context& ctx) {
  if (!is_leader(ctx)) {
    ctx.emit(Refused{read.call, Reason::not_leader});
    return;
  }
  if (read.offset < log_.start() || read.offset > log_.end()) {
    ctx.emit(Refused{read.call, Reason::out_of_range});
    return;
  }

  Records records{read.call, {}, high_watermark_};
  for (Entry& entry : log_.read(read.offset, high_watermark_, read.max_bytes)) {
    records.batches.push_back(std::move(entry.batch));
  }
  ctx.emit(std::move(records));
}

void Replica::on(const OffsetForLeaderEpoch& request, NodeId follower, Context& ctx) {
  if (request.epoch != epoch_) return;
  ctx.send(follower, EpochEndOffset{epoch_, log_.start(), log_.common_end(request.ends)});
}

void Replica::on(const Fetch& fetch, NodeId from, Context& ctx) {
  if (fetch.epoch != epoch_) return;
  Follower& follower = followers_.at(from);
  if (fetch.end < follower.end) return;  // a late duplicate

  follower.end = fetch.end;
  // Under continuous writes, even a healthy follower might never reach our current log end. We
  // therefore compare with the log end at the time of the previous fetch.
  if (follower.end >= follower.leader_end) follower.caught_up_at = follower.last_fetch_at;
  follower.last_fetch_at = ctx.now();
  follower.leader_end = log_.end();
  follower.is_idle = true;

  advance_high_watermark(ctx);
  send_records(from, follower, ctx);
  if (pending_isr_.empty()) maybe_alter_isr(ctx);
}

/// Responds to the follower's outstanding Fetch, if there are records to send.
void Replica::send_records(NodeId id, Follower& follower, Context& ctx) {
  if (!follower.is_idle || follower.end >= log_.end()) return;
  follower.is_idle = false;

  const Offset offset = std::max(follower.end, log_.start());
  ctx.send(id, FetchResponse{epoch_, offset, log_.read(offset, log_.end(), config_.max_bytes),
                             high_watermark_});
}

}  // namespace octet::topics
