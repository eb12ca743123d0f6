#include "mutual_exclusion.h"

#include <algorithm>
#include <utility>

#include "runtime/check.h"

namespace octet::mutual_exclusion {

MutualExclusion::MutualExclusion(Config config) : config_(std::move(config)) {}

void MutualExclusion::start(std::span<const Protocol::Record>, Context& ctx) {
  clock_ = clocks::LamportClock(ctx.id());
  for (const NodeId member : config_.members) {
    if (member != ctx.id()) others_[member];
  }
}

/// Rule 1: send a timestamped request to every peer.
void MutualExclusion::on(const Request&, Context& ctx) {
  request_ = clock_.tick();
  for (const auto& [other, last_seen] : others_) ctx.send(other, LockRequest{*request_});
  enter_if_granted(ctx);  // succeeds immediately in a group of one
}

/// Rule 2: queue the peer's request and acknowledge it.
void MutualExclusion::on(const LockRequest& message, NodeId from, Context& ctx) {
  update_peer(from, {.timestamp = message.timestamp, .request = message.timestamp}, ctx);
  ctx.send(from, Acknowledgment{.timestamp = clock_.tick(), .request = request_});
}

void MutualExclusion::on(const Acknowledgment& message, NodeId from, Context& ctx) {
  update_peer(from, {.timestamp = message.timestamp, .request = message.request}, ctx);
}

/// Rule 3: withdraw our request and notify every peer.
void MutualExclusion::on(const Release&, Context& ctx) {
  request_.reset();
  is_inside_ = false;
  const LamportTimestamp timestamp = clock_.tick();
  for (const auto& [other, last_seen] : others_) ctx.send(other, LockRelease{timestamp});
}

/// Rule 4: remove the peer's request from the queue.
void MutualExclusion::on(const LockRelease& message, NodeId from, Context& ctx) {
  update_peer(from, {.timestamp = message.timestamp, .request = std::nullopt}, ctx);
}

void MutualExclusion::update_peer(NodeId from, const PeerState& update, Context& ctx) {
  OCTET_CHECK(!is_inside_ || request_, "a member keeps its request until it leaves");
  clock_.receive(update.timestamp);

  PeerState& last_seen = others_.at(from);
  if (!clocks::comes_before(last_seen.timestamp, update.timestamp)) return;  // old, or a duplicate
  OCTET_CHECK(!is_inside_ || is_granted_by(update), "no earlier request appears after we enter");

  last_seen = update;
  enter_if_granted(ctx);
}

/// Rule 5: enter once no earlier request exists or can still arrive.
void MutualExclusion::enter_if_granted(Context& ctx) {
  if (!request_ || is_inside_) return;
  const auto grants = [this](const auto& other) { return is_granted_by(other.second); };
  if (!std::ranges::all_of(others_, grants)) return;

  is_inside_ = true;
  ctx.emit(Entered{});
}

/// True if the peer has sent a message timestamped after our request and has no earlier request
/// outstanding.
bool MutualExclusion::is_granted_by(const PeerState& other) const {
  return clocks::comes_before(*request_, other.timestamp) &&
         (!other.request || clocks::comes_before(*request_, *other.request));
}

}  // namespace octet::mutual_exclusion
