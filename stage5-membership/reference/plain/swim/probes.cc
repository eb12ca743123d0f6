#include <utility>

#include "member.h"
#include "runtime/check.h"

namespace octet::membership {
namespace {

/// Removes and returns a random element of `members`.
NodeId take_random(std::vector<NodeId>& members, MemberContext& ctx) {
  std::swap(members[ctx.choose(members.size())], members.back());
  const NodeId drawn = members.back();
  members.pop_back();
  return drawn;
}

}  // namespace

/// Finishes one protocol period and starts the next (§3.1).
void Member::on(const PeriodTimeout&, MemberContext& ctx) {
  // A probe that is still open went unanswered for the whole period.
  if (probe_) suspect(probe_->target, ctx);

  drop_old_rumors(ctx);
  contact_seeds(ctx);
  probe_next(ctx);
  ctx.set_timer(PeriodTimeout{}, config_.protocol_period);
}

/// Probes the next member. Each round visits all members in random order, so two probes of the same
/// member are at most two rounds apart (§4.3).
void Member::probe_next(MemberContext& ctx) {
  probe_.reset();
  if (round_.empty()) round_ = others(ctx);
  if (round_.empty()) return;

  const NodeId target = take_random(round_, ctx);
  OCTET_CHECK(is_present(target), "members that have failed or left drop out of the round");

  probe_ = {.prober = ctx.id(), .target = target, .begun = ctx.now()};
  ctx.send(target, Ping{*probe_, piggyback_for(target, ctx)});
  ctx.set_timer(PingTimeout{}, config_.ping_timeout);
}

/// Whether a known member is alive or suspected, as opposed to having failed or left.
bool Member::is_present(NodeId member) const {
  return members_.at(member).status <= Status::suspect;
}

/// Returns the other members that are present.
std::vector<NodeId> Member::others(const MemberContext& ctx) const {
  std::vector<NodeId> others;
  for (const auto& [member, state] : members_) {
    if (member != ctx.id() && is_present(member)) others.push_back(member);
  }
  return others;
}

/// Falls back to indirect probes, in case the problem is our link to the target.
void Member::on(const PingTimeout&, MemberContext& ctx) {
  if (!probe_) return;
  std::vector<NodeId> relays = others(ctx);
  std::erase(relays, probe_->target);

  for (std::size_t asked = 0; asked < config_.relays && !relays.empty(); ++asked) {
    const NodeId relay = take_random(relays, ctx);
    ctx.send(relay, PingRequest{*probe_, piggyback_for(relay, ctx)});
  }
}

void Member::on(const Ping& ping, NodeId from, MemberContext& ctx) {
  learn_all(ping.updates, ctx);
  ctx.send(from, Ack{ping.probe, piggyback_for(from, ctx)});
}

void Member::on(const PingRequest& request, NodeId, MemberContext& ctx) {
  learn_all(request.updates, ctx);
  const NodeId target = request.probe.target;
  ctx.send(target, Ping{request.probe, piggyback_for(target, ctx)});
}

void Member::on(const Ack& ack, NodeId, MemberContext& ctx) {
  learn_all(ack.updates, ctx);
  const NodeId prober = ack.probe.prober;
  if (prober != ctx.id()) {
    ctx.send(prober, Ack{ack.probe, piggyback_for(prober, ctx)});
    return;
  }
  if (ack.probe == probe_) probe_.reset();
}

}  // namespace octet::membership
