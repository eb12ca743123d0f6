#include "ring.h"

#include <algorithm>
#include <utility>

namespace octet::election::ring {
namespace {

bool has_passed_us(const Token& token, const Context& ctx) {
  return std::ranges::count(token.passed, ctx.id()) > 0;
}

}  // namespace

void Ring::start(std::span<const Protocol::Record>, Context& ctx) {
  hold_election(ctx);
  ctx.set_timer(RecheckTimeout{}, 2 * std::ssize(config_.members) * config_.max_delay);
}

/// An old leader token may have arrived somewhere after ours, so even a running election restarts.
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

/// A token is lost when the process that holds it crashes. So a process that waits for a leader
/// begins again after three rounds of the ring: one for our candidate, one for the highest
/// candidate, and one for the leader. A hop takes at most two delays.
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
  // This process is higher, or it knows a higher leader, which was skipped while it was down.
  const bool is_low = token.id < ctx.id() || (token.is_elected && token.id < leader_);
  if (is_low) return hold_election(ctx);
  if (token.is_elected) return handle_leader(std::move(token), ctx);
  handle_candidate(std::move(token), ctx);
}

void Ring::handle_candidate(Token token, Context& ctx) {
  if (token.id == ctx.id()) return become_leader(ctx);
  // It has been all around, so its own process is down. Nobody else would stop it.
  if (has_passed_us(token, ctx)) return;
  participate(ctx);
  forward(std::move(token), ctx);
}

/// All processes that were up have passed on our candidate. A process that was skipped may have
/// restarted since, and may lead.
void Ring::become_leader(Context& ctx) {
  if (leader_ > ctx.id()) return hold_election(ctx);
  set_leader(ctx.id(), ctx);
  forward({.id = ctx.id(), .is_elected = true}, ctx);
}

void Ring::handle_leader(Token token, Context& ctx) {
  const bool is_own = token.id == ctx.id();
  // A token that comes by twice has skipped its leader, which must have crashed.
  if (!is_own && has_passed_us(token, ctx)) return hold_election(ctx);
  if (is_own && !leader_) return;  // we sent it before a crash, so our election goes on
  // The leader participates, too, until its token returns. If the token does not return, it may
  // have met a higher process.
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
    return ctx.set_timer(AckTimeout{hop}, 2 * config_.max_delay);
  }
  const Token back = of.token;  // no other process is up, so the token is back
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
