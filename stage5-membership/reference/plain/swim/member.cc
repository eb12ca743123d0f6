#include "member.h"

#include <algorithm>

namespace octet::membership {

void Member::start(std::span<const Protocol::Record>, MemberContext& ctx) {
  members_[ctx.id()] = {};
  // Start at a random offset so that members don't all probe simultaneously.
  ctx.set_timer(PeriodTimeout{}, Duration::zero(), config_.protocol_period);
}

/// Sends a Join to a random seed. After joining, we keep contacting the seeds that don't appear to
/// be alive, which reunites the two sides when a network partition heals.
void Member::contact_seeds(MemberContext& ctx) {
  std::vector<NodeId> candidates = config_.seeds;
  std::erase_if(candidates, [&](NodeId seed) {
    const bool is_alive = members_.contains(seed) && members_.at(seed).status == Status::alive;
    return seed == ctx.id() || (has_joined_ && is_alive);
  });

  if (candidates.empty()) return;
  const NodeId seed = candidates[ctx.choose(candidates.size())];
  ctx.send(seed, Join{piggyback_for(seed, ctx)});
}

void Member::on(const Join& join, NodeId from, MemberContext& ctx) {
  learn_all(join.updates, ctx);

  JoinReply reply;
  for (const auto& [member, state] : members_) reply.updates.push_back({member, state});
  ctx.send(from, reply);
}

void Member::on(const JoinReply& reply, NodeId, MemberContext& ctx) {
  learn_all(reply.updates, ctx);
  has_joined_ = true;
}

/// Every message carries our own state, so the next pings and acks will spread the news.
void Member::on(const Leave&, MemberContext& ctx) {
  members_.at(ctx.id()).status = Status::left;
}

}  // namespace octet::membership
