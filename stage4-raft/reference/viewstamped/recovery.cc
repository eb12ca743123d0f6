#include <algorithm>

#include "viewstamped.h"

/// Recovery (§4.3): a replica has lost its state. It takes part in nothing until it knows at least
/// as much as it has ever told the others.
namespace octet::vr {

void Viewstamped::on(const Recovery& recovery, NodeId replica, Context& ctx) {
  reports_.merge(recovery.crash_vector);
  if (is_normal()) ctx.send(replica, RecoveryResponse{report()});
}

void Viewstamped::on(const RecoveryResponse& response, NodeId replica, Context& ctx) {
  const std::uint64_t nonce = response.report.crash_vector.at(ctx.id());
  // If its disk was replaced, the others may remember more starts than this replica has counted.
  if (nonce > reports_.crash_vector().at(ctx.id())) reports_.merge({{ctx.id(), nonce + 1}});
  const bool has_nonce = nonce == reports_.crash_vector().at(ctx.id());
  if (mode_ != Mode::recovering || transfer_ || !has_nonce) return;
  reports_.add(replica, response.report);
  if (reports_.all().size() < config_.majority()) return;
  // A majority of the others knows the latest view. Only its primary surely has every entry that
  // this replica has acknowledged.
  for (const auto& [sender, report] : reports_.all()) view_ = std::max(view_, report.view);
  const auto primary = reports_.all().find(primary_of(view_, config_));
  if (primary == reports_.all().end() || primary->second.view != view_) return;
  fetch(primary->first, view_, primary->second.op_number, ctx);
}

}  // namespace octet::vr
