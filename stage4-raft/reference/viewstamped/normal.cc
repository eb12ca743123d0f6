#include <algorithm>

#include "viewstamped.h"

/// Normal operation (§4.1): the primary appends commands and commits them once a majority has them.
namespace octet::vr {

/// Starts acting as primary or backup. We must already have installed the current view's log.
void Viewstamped::begin_normal_operation(Context& ctx) {
  last_normal_view_ = view_;
  const NodeId primary = primary_of(view_, config_);
  mode_ = primary == ctx.id() ? Mode::primary : Mode::backup;
  backups_ = {};

  if (mode_ == Mode::primary) {
    send_heartbeats(ctx);
    return;
  }
  reset_view_timer(ctx);
  ctx.send(primary, PrepareOk{view_, log_.last_index()});
}

void Viewstamped::on(const Propose& proposal, Context& ctx) {
  if (mode_ == Mode::backup) {
    ctx.emit(NotLeader{proposal.command, primary_of(view_, config_)});
    return;
  }
  if (mode_ != Mode::primary) {
    ctx.emit(NotLeader{proposal.command});
    return;
  }

  log_.replace(log_.last_index() + 1, std::vector<Entry>{{view_, proposal.command}});
  commit_and_replicate(ctx);
}

/// Heartbeats also retransmit the batch in flight, in case it was lost.
void Viewstamped::send_heartbeats(Context& ctx) {
  for (const NodeId backup : config_.servers) {
    if (backup != ctx.id()) send_prepare(backup, ctx);
  }
}

void Viewstamped::send_prepare(NodeId backup, Context& ctx) {
  Batch batch = backups_.contains(backup) ? backups_.next_batch(backup, log_, config_) : Batch();
  ctx.send(backup, Prepare{view_, std::move(batch), log_.last_index(), commit_number_});
}

void Viewstamped::on(const Prepare& prepare, NodeId primary, Context& ctx) {
  // Hearing from the primary resets our timer during a state transfer, even if we are recovering.
  // Otherwise a long transfer would time out and start over.
  if (transfer_ && prepare.view == view_) reset_view_timer(ctx);

  if (mode_ == Mode::recovering || prepare.view < view_) return;
  if (prepare.view > view_) enter_view(prepare.view, ctx);
  reset_view_timer(ctx);

  if (mode_ == Mode::view_change) {
    if (!transfer_) fetch(primary, view_, prepare.op_number, ctx);
    return;
  }

  log_.replace(log_.last_index() + 1, prepare.batch.after(log_));
  ctx.send(primary, PrepareOk{view_, log_.last_index()});
  commit_up_to(std::min(prepare.commit_number, log_.last_index()), ctx);
}

void Viewstamped::on(const PrepareOk& ok, NodeId backup, Context& ctx) {
  if (mode_ != Mode::primary || ok.view != view_) return;
  backups_.acknowledge(backup, ok.op_number);
  commit_and_replicate(ctx);
}

/// Unlike Raft, we can commit entries from earlier views by counting replicas. This is safe because
/// a backup acknowledges only after adopting this view's entire log, and a view change will prefer
/// such a log to any older one.
void Viewstamped::commit_and_replicate(Context& ctx) {
  if (const auto op_number = backups_.quorum_index(log_, config_)) commit_up_to(*op_number, ctx);
  for (const NodeId backup : config_.servers) {
    if (backups_.needs_batch(backup, log_)) send_prepare(backup, ctx);
  }
}

void Viewstamped::commit_up_to(Index op_number, Context& ctx) {
  while (commit_number_ < op_number) {
    commit_number_ = commit_number_ + 1;
    ctx.emit(Committed{commit_number_, log_[commit_number_].term, log_[commit_number_].command});
  }
}

}  // namespace octet::vr
