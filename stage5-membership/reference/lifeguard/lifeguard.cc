#include <algorithm>
#include <cmath>

#include "swim/member.h"

/// Lifeguard (Dadgar, Phillips and Currey 2018). When probes go unacknowledged, the prober itself
/// might be the slow node, and so we lengthen our timeouts.
namespace octet::membership {
namespace {

constexpr std::uint32_t max_health_multiplier = 8;
constexpr double max_suspicion = 6;                // timeout multiplier with only one accuser
constexpr std::size_t expected_confirmations = 3;  // the paper's K

}  // namespace

/// Adjusts the Local Health Multiplier, a saturating counter that scales our timeouts.
void Member::update_local_health(bool is_healthy) {
  if (is_healthy && health_multiplier_ > 0) --health_multiplier_;
  if (!is_healthy && health_multiplier_ < max_health_multiplier) ++health_multiplier_;
}

Duration Member::scale_timeout(Duration time) const {
  return config_.lifeguard ? (1 + health_multiplier_) * time : time;
}

/// Recomputes the suspicion timers after a member has failed or left. With fewer members to confirm
/// a suspicion, we might have to wait for fewer confirmations.
void Member::shorten_suspicions(MemberContext& ctx) {
  if (!config_.lifeguard) return;
  for (const auto& [id, known] : members_) {
    if (known.status == Status::suspect) start_suspicion_timer(id, ctx);
  }
}

/// Returns a timeout that shrinks logarithmically with the number of accusers, since a lone accuser
/// is more likely to be the slow node.
Duration Member::extend_suspicion(const Rumor& suspicion, Duration min_timeout) const {
  std::size_t present = 0;
  for (const auto& [member, state] : members_) present += is_present(member) ? 1 : 0;

  // Any member other than the suspect and the first accuser can provide a confirmation.
  const std::size_t expected =
      std::min(expected_confirmations, std::max<std::size_t>(present, 2) - 2);
  if (expected == 0) return min_timeout;

  const double agreement = std::log(suspicion.accusers.size()) / std::log(1 + expected);
  const double factor = max_suspicion - (max_suspicion - 1) * std::min(agreement, 1.0);
  return std::chrono::duration_cast<Duration>(factor * min_timeout);
}

/// Records any new members that independently suspect the same incarnation, shortening the timeout.
void Member::confirm_suspicion(const Update& update, MemberContext& ctx) {
  const MemberState& state = members_.at(update.member);
  if (update.state != state || state.status != Status::suspect) return;

  std::set<NodeId>& accusers = rumors_.at(update.member).accusers;
  const std::size_t before = accusers.size();
  if (before > expected_confirmations) return;
  accusers.insert(update.accusers.begin(), update.accusers.end());
  if (accusers.size() > before) start_suspicion_timer(update.member, ctx);
}

}  // namespace octet::membership
