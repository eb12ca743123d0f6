#include <algorithm>

#include "viewstamped.h"

/// Recovery (§4.3): after losing its state in a crash, a replica stays out of the protocol until it
/// has relearned at least as much as it ever told any peer.
namespace octet::vr {
namespace {

/// Raises our incarnation number if a peer remembers a higher one for us, so that we never reuse a
/// number. This can happen only after our disk was replaced.
void skip_used_incarnations(const CrashVector& heard, Reports& reports, Context& ctx) {
  const std::uint64_t own = reports.crash_vector().at(ctx.id());
  const std::uint64_t used = heard.contains(ctx.id()) ? heard.at(ctx.id()) : 0;
  if (used <= own) return;

  // Our incarnation number is the number of Started records on the disk.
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

  // Our incarnation number serves as the nonce, which rules out responses to an earlier recovery.
  const std::uint64_t nonce = response.report.crash_vector.at(ctx.id());
  const bool has_nonce = nonce == reports_.crash_vector().at(ctx.id());
  if (mode_ != Mode::recovering || transfer_ || !has_nonce) return;

  reports_.add(replica, response.report);
  if (reports_.all().size() < config_.majority()) return;

  // Any majority of our peers includes one that knows the latest view, but only that view's primary
  // is guaranteed to have every entry that we acknowledged before crashing.
  for (const auto& [sender, report] : reports_.all()) view_ = std::max(view_, report.view);
  const auto primary = reports_.all().find(primary_of(view_, config_));
  if (primary == reports_.all().end() || primary->second.view != view_) return;
  fetch(primary->first, view_, primary->second.op_number, ctx);
}

}  // namespace octet::vr
