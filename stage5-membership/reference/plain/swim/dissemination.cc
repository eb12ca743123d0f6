#include <bit>
#include <cstdint>
#include <utility>

#include "member.h"
#include "runtime/check.h"

namespace octet::membership {
namespace {

/// A rumor is forwarded for this many periods, multiplied by 1 + ⌊log₂ n⌋ in a group of n.
constexpr std::int64_t retransmit_multiplier = 3;

/// Higher incarnations take precedence, and within an incarnation the worse status wins. This way
/// only the member itself can clear an accusation, by incrementing its incarnation (§4.2).
bool is_newer(const MemberState& update, const MemberState& state) {
  return std::pair(update.incarnation, update.status) > std::pair(state.incarnation, state.status);
}

}  // namespace

void Member::learn_all(const std::vector<Update>& updates, MemberContext& ctx) {
  for (const Update& update : updates) learn(update, ctx);
}

void Member::learn(const Update& update, MemberContext& ctx) {
  const auto& [member, state] = update;
  if (member == ctx.id()) {
    refute(state, ctx);
    return;
  }

  if (!members_.contains(member) || is_newer(state, members_.at(member))) {
    set_state(member, state, ctx);
    rumors_[member] = ctx.now();
    if (state.status == Status::suspect) {
      const Duration timeout = config_.suspicion_periods * config_.protocol_period;
      ctx.set_timer(SuspicionTimeout{member, state.incarnation}, timeout);
    }
    return;
  }

  // An outdated update shows that someone lacks the newer one. After a network partition, this is
  // how a member hears that the other side has declared it failed.
  if (is_newer(members_.at(member), state)) rumors_.try_emplace(member, ctx.now());
}

/// Overrides a claim about us by moving to a higher incarnation. The claim can be an accusation, or
/// state that peers remember from before we restarted.
void Member::refute(const MemberState& claim, MemberContext& ctx) {
  MemberState& self = members_.at(ctx.id());
  if (!is_newer(claim, self)) return;

  self.incarnation = claim.incarnation + 1;
  OCTET_CHECK(is_newer(self, claim), "a refutation overrides the claim at every member");
}

/// Stores another member's state, and keeps the reports and the round consistent with it.
void Member::set_state(NodeId member, const MemberState& state, MemberContext& ctx) {
  const bool is_unknown = !members_.contains(member);
  const bool was_present = !is_unknown && is_present(member);
  const bool has_changed = is_unknown || state.status != members_.at(member).status;

  members_[member] = state;
  if (has_changed) ctx.emit(Changed{member, state.status});
  if (!was_present && is_present(member)) round_.push_back(member);
  if (was_present && !is_present(member)) std::erase(round_, member);
}

/// Suspects a member after both direct and indirect probes have failed.
void Member::suspect(NodeId member, MemberContext& ctx) {
  const MemberState suspicion{Status::suspect, members_.at(member).incarnation};
  learn({member, suspicion}, ctx);
}

/// Declares the member failed, unless it has refuted the suspicion with a higher incarnation.
void Member::on(const SuspicionTimeout& timer, MemberContext& ctx) {
  const MemberState verdict{Status::failed, timer.incarnation};
  learn({timer.member, verdict}, ctx);
}

/// Returns the updates to piggyback on a message: our own state, our view of the recipient, which
/// allows a suspected recipient to refute immediately, and the rumors.
std::vector<Update> Member::piggyback_for(NodeId to, const MemberContext& ctx) const {
  std::vector<Update> updates = {{ctx.id(), members_.at(ctx.id())}};
  if (members_.contains(to)) updates.push_back({to, members_.at(to)});
  for (const auto& [member, since] : rumors_) {
    if (member != to) updates.push_back({member, members_.at(member)});
  }
  return updates;
}

/// Expires rumors after O(log n) periods, by which time they have very likely reached every member
/// (§4.1). Suspicions remain until resolved.
void Member::drop_old_rumors(const MemberContext& ctx) {
  const auto periods =
      retransmit_multiplier * static_cast<std::int64_t>(std::bit_width(members_.size()));
  std::erase_if(rumors_, [&](const auto& rumor) {
    const bool is_old = ctx.now() > rumor.second + periods * config_.protocol_period;
    return is_old && members_.at(rumor.first).status != Status::suspect;
  });
}

}  // namespace octet::membership
