#include <algorithm>
#include <cmath>

#include "swim/member.h"

/// Lifeguard (Dadgar, Phillips and Currey 2018). A member that gets no answers may be slow itself,
/// so it gives the others more time.
namespace octet::membership {
namespace {

constexpr std::uint32_t max_slowness = 8;
constexpr double max_suspicion = 6;          // times suspicion_periods, with one accuser
constexpr std::size_t further_accusers = 3;  // with so many, a suspicion is as short as possible

}  // namespace

/// The Local Health Multiplier.
void Member::note_health(bool is_well) {
  if (is_well && slowness_ > 0) --slowness_;
  if (!is_well && slowness_ < max_slowness) ++slowness_;
}

Duration Member::slowed(Duration time) const {
  return config_.lifeguard ? (1 + slowness_) * time : time;
}

void Member::await_refutation(NodeId member, MemberContext& ctx) {
  const Rumour& suspicion = rumours_.at(member);
  const Duration left = suspicion.since + time_to_refute(suspicion) - ctx.now();
  ctx.set_timer(SuspicionOver{member, members_.at(member).incarnation},
                std::max(left, Duration::zero()));
}

/// Falls with the number of accusers. A member that accuses alone is more likely to be the
/// slow one.
Duration Member::time_to_refute(const Rumour& suspicion) const {
  const Duration least = config_.suspicion_periods * config_.protocol_period;
  std::size_t present = 0;
  for (const auto& [member, known] : members_) present += is_present(member) ? 1 : 0;
  // Two of them are the accuser and the suspect, and all others may accuse as well.
  const std::size_t wanted = std::min(further_accusers, std::max<std::size_t>(present, 2) - 2);
  if (!config_.lifeguard || wanted == 0) return least;
  const double agreement = std::log(suspicion.accusers.size()) / std::log(1 + wanted);
  const double factor = max_suspicion - (max_suspicion - 1) * std::min(agreement, 1.0);
  return std::chrono::duration_cast<Duration>(factor * least);
}

/// Another member has come to the same suspicion by its own probe.
void Member::add_accusers(const News& news, MemberContext& ctx) {
  const Known& known = members_.at(news.member);
  if (news.known != known || known.status != Status::suspect) return;
  std::set<NodeId>& accusers = rumours_.at(news.member).accusers;
  const std::size_t before = accusers.size();
  if (before > further_accusers) return;
  accusers.insert(news.accusers.begin(), news.accusers.end());
  if (accusers.size() > before) await_refutation(news.member, ctx);
}

}  // namespace octet::membership
