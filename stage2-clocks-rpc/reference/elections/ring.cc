#include "ring.h"

#include <algorithm>
#include <utility>

namespace octet::election::ring {
namespace {

bool has_passed_us(const Token& token, const Context& ctx) {
  return std::ranges::contains(token.passed, ctx.id());
}

}  // namespace

void Ring::start(std::span<const Protocol::Record>, Context& ctx) {
  hold_election(ctx);

  // Recheck after one trip around the ring, at up to two delays per hop.
  ctx.set_timer(RecheckTimeout{}, 2 * std::ssize(config_.members) * config_.max_delay);
}

/// Restarts the election even if one is in progress, because a stale leader token might have
/// reached some process after ours did.
void Ring::on(const RecheckTimeout&, Context& ctx) {
  on(ElectionTimeout{}, ctx);
}

void Ring::on(const Elect&, Context& ctx) {
  hold_election(ctx);
}

void Ring::hold_election(Context& ctx) {
  if (participates_) return;  // our candidate or a higher one is in flight
  participate(ctx);
  forward({.id = ctx.id()}, ctx);
}

/// Joins the election, setting a timer in case a process crashes while holding the token. We allow
/// three trips around the ring (our candidate, the highest candidate and the leader's announcement)
/// at up to two delays per hop.
void Ring::participate(Context& ctx) {
  participates_ = true;
  leader_.reset();
  const auto members = static_cast<std::int64_t>(config_.members.size());
  ctx.set_timer(ElectionTimeout{}, 6 * members * config_.max_delay);
}

void Ring::on(const ElectionTimeout&, Context& ctx) {
  participates_ = false;
  hold_election(ctx);
}

void Ring::on(const Forward& pass, NodeId from, Context& ctx) {
  ctx.send(from, Ack{pass.hop});
  handle(pass.token, ctx);
}

void Ring::handle(Token token, Context& ctx) {
  // Drop the token and hold an election if its ID is below ours, or if it announces a leader below
  // the one we know. In the second case, the token must have skipped our leader while that process
  // was down.
  const bool is_low = token.id < ctx.id() || (token.is_elected && token.id < leader_);
  if (is_low) {
    hold_election(ctx);
  } else if (token.is_elected) {
    handle_leader(std::move(token), ctx);
  } else {
    handle_candidate(std::move(token), ctx);
  }
}

void Ring::handle_candidate(Token token, Context& ctx) {
  if (token.id == ctx.id()) {
    become_leader(ctx);
    return;
  }

  // Seeing a token twice means that its owner is down, and it would circulate forever unless we
  // drop it.
  if (has_passed_us(token, ctx)) return;

  participate(ctx);
  forward(std::move(token), ctx);
}

/// Called when our candidate token has made it around the ring. However, a higher process that the
/// token skipped might have restarted and become leader in the meantime.
void Ring::become_leader(Context& ctx) {
  if (leader_ > ctx.id()) {
    hold_election(ctx);
    return;
  }
  set_leader(ctx.id(), ctx);
  forward({.id = ctx.id(), .is_elected = true}, ctx);
}

void Ring::handle_leader(Token token, Context& ctx) {
  const bool is_own = token.id == ctx.id();
  // A token that comes by twice has skipped its leader, which must have crashed.
  if (!is_own && has_passed_us(token, ctx)) {
    hold_election(ctx);
    return;
  }
  if (is_own && !leader_) return;  // stale token, such as from before a crash; keep electing

  // Even the leader leaves the election timer running until its announcement returns, since a
  // higher process might drop the token along the way.
  participates_ = false;
  ctx.cancel_timer(ElectionTimeout{});
  if (is_own) return;

  set_leader(token.id, ctx);
  forward(std::move(token), ctx);
}

void Ring::set_leader(NodeId leader, Context& ctx) {
  leader_ = leader;
  ctx.emit(Elected{leader});
}

void Ring::forward(Token token, Context& ctx) {
  token.passed.push_back(ctx.id());
  hops_[++last_hop_] = {.to = successor(ctx.id()), .token = std::move(token)};
  send(last_hop_, ctx);
}

void Ring::send(std::uint64_t hop, Context& ctx) {
  const Hop& of = hops_.at(hop);
  if (of.to != ctx.id()) {
    ctx.send(of.to, Forward{hop, of.token});
    ctx.set_timer(AckTimeout{hop}, 2 * config_.max_delay);
    return;
  }

  const Token back = of.token;  // we skipped every other process and are next in line
  hops_.erase(hop);
  handle(back, ctx);
}

void Ring::on(const Ack& received, NodeId, Context& ctx) {
  ctx.cancel_timer(AckTimeout{received.hop});
  hops_.erase(received.hop);
}

void Ring::on(const AckTimeout& timer, Context& ctx) {
  Hop& hop = hops_.at(timer.hop);
  hop.to = successor(hop.to);
  send(timer.hop, ctx);
}

NodeId Ring::successor(NodeId of) const {
  const auto& members = config_.members;
  const auto next = std::next(std::ranges::find(members, of));
  return next == members.end() ? members.front() : *next;
}

}  // namespace octet::election::ring
