#include <algorithm>

#include "viewstamped.h"

/// Recovery (§4.3): a replica has lost its state. It takes part in nothing until it knows at least
/// as much as it has ever told the others.
namespace octet::vr {
namespace {

/// Only after its disk was replaced can the others remember more starts than a replica has counted.
/// Then it counts on, to an incarnation that they do not know.
void skip_used_incarnations(const CrashVector& heard, Reports& reports, Context& ctx) {
  const std::uint64_t own = reports.crash_vector().at(ctx.id());
  const std::uint64_t used = heard.contains(ctx.id()) ? heard.at(ctx.id()) : 0;
  if (used <= own) return;
  for (std::uint64_t count = own; count <= used; ++count) ctx.persist(Started{});
  reports.merge({{ctx.id(), used + 1}});
}

}  // namespace

void Viewstamped::on(const Recovery& recovery, NodeId replica, Context& ctx) {
  skip_used_incarnations(recovery.crash_vector, reports_, ctx);
  reports_.merge(recovery.crash_vector);
  if (is_normal()) ctx.send(replica, RecoveryResponse{report()});
}

void Viewstamped::on(const RecoveryResponse& response, NodeId replica, Context& ctx) {
  skip_used_incarnations(response.report.crash_vector, reports_, ctx);
  const std::uint64_t nonce = response.report.crash_vector.at(ctx.id());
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
