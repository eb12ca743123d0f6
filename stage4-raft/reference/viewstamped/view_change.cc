#include <algorithm>
#include <tuple>

#include "viewstamped.h"

/// View changes (§4.2): the next replica in round-robin order becomes primary after adopting the
/// most up-to-date log among a majority.
namespace octet::vr {

/// Moves to `view`, after which we will not acknowledge anything from an earlier view.
void Viewstamped::enter_view(Term view, Context& ctx) {
  mode_ = Mode::view_change;
  view_ = view;
  reports_.clear();
  transfer_.reset();
  reset_view_timer(ctx);
}

void Viewstamped::start_view_change(Term view, Context& ctx) {
  enter_view(view, ctx);
  reports_.add(ctx.id(), report());
  broadcast(DoViewChange{report()}, ctx);
}

void Viewstamped::on(const DoViewChange& change, NodeId replica, Context& ctx) {
  if (mode_ == Mode::recovering || change.report.view < view_) return;
  if (change.report.view > view_) start_view_change(change.report.view, ctx);
  if (is_normal() || transfer_ || primary_of(view_, config_) != ctx.id()) return;

  reports_.add(replica, change.report);
  if (reports_.all().size() < config_.majority()) return;

  // Every committed entry is in the longest log from the latest normal view. We break ties in favor
  // of our own log to avoid a transfer.
  const auto rank = [&](const auto& report) {
    const auto& [sender, about] = report;
    return std::tuple(about.last_normal_view, about.op_number, sender == ctx.id());
  };
  const auto [source, best] = *std::ranges::max_element(reports_.all(), {}, rank);
  fetch(source, best.last_normal_view, best.op_number, ctx);
}

}  // namespace octet::vr
