#include "viewstamped.h"

namespace octet::vr {

void Viewstamped::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  ctx.persist(Started{});
  reports_.merge({{ctx.id(), recovered.size() + 1}});
  if (recovered.empty()) begin_normal_operation(ctx);  // first start: no state has been lost
  on(Tick{}, ctx);
}

void Viewstamped::on(const Tick&, Context& ctx) {
  ctx.set_timer(Tick{}, config_.heartbeat_interval);
  if (transfer_) {
    continue_transfer(ctx);
    return;
  }
  if (mode_ == Mode::primary) send_heartbeats(ctx);
  if (mode_ == Mode::view_change) broadcast(DoViewChange{report()}, ctx);
  if (mode_ == Mode::recovering) broadcast(Recovery{reports_.crash_vector()}, ctx);
}

void Viewstamped::on(const ViewTimeout&, Context& ctx) {
  if (mode_ == Mode::recovering) {  // the next tick resends Recovery
    transfer_.reset();
    return;
  }
  if (mode_ != Mode::primary) start_view_change(view_ + 1, ctx);
}

void Viewstamped::broadcast(const Protocol::Message& message, Context& ctx) const {
  for (const NodeId replica : config_.servers) {
    if (replica != ctx.id()) ctx.send(replica, message);
  }
}

void Viewstamped::reset_view_timer(Context& ctx) const {
  ctx.set_timer(ViewTimeout{}, config_.election_timeout, 2 * config_.election_timeout);
}

/// Fetches the log of `view` up to `last` before resuming normal operation. Since committed entries
/// are identical in all logs, we only need the entries after our commit number.
void Viewstamped::fetch(NodeId source, Term view, Index last, Context& ctx) {
  const Index known = source == ctx.id() ? last : commit_number_;
  transfer_ = StateTransfer{.source = source, .view = view, .first = known + 1, .last = last};
  reset_view_timer(ctx);
  continue_transfer(ctx);
}

void Viewstamped::continue_transfer(Context& ctx) {
  if (!transfer_->is_complete()) {
    transfer_->send_request(config_, ctx);
    return;
  }
  log_.replace(transfer_->first, transfer_->entries);
  transfer_.reset();
  begin_normal_operation(ctx);
}

void Viewstamped::on(const GetState& request, NodeId replica, Context& ctx) {
  if (request.first > log_.last_index()) return;
  ctx.send(replica,
           NewState{last_normal_view_, request.first, log_.read(request.first, config_.max_bytes)});
}

void Viewstamped::on(const NewState& chunk, NodeId, Context& ctx) {
  if (!transfer_ || !transfer_->append(chunk)) return;
  reset_view_timer(ctx);
  continue_transfer(ctx);
}

Status Viewstamped::status() const {
  const Role backup_role = mode_ == Mode::view_change ? Role::candidate : Role::follower;
  return {.role = mode_ == Mode::primary ? Role::leader : backup_role,
          .term = view_,
          .last_index = log_.last_index(),
          .commit_index = commit_number_,
          .is_recovering = mode_ == Mode::recovering};
}

}  // namespace octet::vr
