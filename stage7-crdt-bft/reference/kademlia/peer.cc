#include "peer.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace octet::kademlia {

void Peer::start(std::span<const Protocol::Record>, PeerContext& ctx) {
  table_ = RoutingTable(ctx.id(), config_.k);
  // Start at a random number to avoid accepting replies meant for an earlier incarnation.
  last_request_ = ctx.choose(std::numeric_limits<std::uint32_t>::max());
  on(RefreshTimeout{}, ctx);
}

/// Looks up our own id, which both finds our neighbors and announces us to them (§2.3).
void Peer::on(const RefreshTimeout&, PeerContext& ctx) {
  ctx.set_timer(RefreshTimeout{}, config_.refresh_interval / 2, config_.refresh_interval);
  look_up(ctx.id().value, SelfLookup{}, ctx);
  republish_values(ctx);
}

/// Refreshes the buckets by looking up a random key in each, or schedules another attempt to join
/// if we have no contacts.
void Peer::finish(const SelfLookup&, const PendingLookup&, PeerContext& ctx) {
  if (table_.empty()) {
    ctx.set_timer(RefreshTimeout{}, config_.reply_timeout);
    return;
  }

  for (int i = table_.nearest_bucket(); i < std::numeric_limits<std::uint32_t>::digits; ++i) {
    const std::uint32_t least = std::uint32_t{1} << i;
    const std::uint32_t distance = least + static_cast<std::uint32_t>(ctx.choose(least));
    look_up(ctx.id().value ^ distance, BucketRefresh{}, ctx);
  }
}

/// Records that `from` is alive, and pings the contact it could replace if the bucket is full.
void Peer::update_contact(NodeId from, PeerContext& ctx) {
  const std::optional<NodeId> least_recent = table_.update_contact(from);
  if (!least_recent) return;
  ctx.send(*least_recent, Ping{});
  // A ping belongs to no lookup, so its timer has the number 0.
  ctx.set_timer(RpcTimeout{0, *least_recent}, config_.reply_timeout);
}

void Peer::on(const Ping&, NodeId from, PeerContext& ctx) {
  update_contact(from, ctx);
  ctx.send(from, Pong{});
}

void Peer::on(const Pong&, NodeId from, PeerContext& ctx) {
  update_contact(from, ctx);
  ctx.cancel_timer(RpcTimeout{0, from});
}

void Peer::on(const FindRequest& request, NodeId from, PeerContext& ctx) {
  update_contact(from, ctx);
  FindReply reply{request.number, table_.closest(request.key, from), std::nullopt};
  if (const auto value = value_of(request.key, ctx)) reply.copy = copy_of(*value, ctx);
  ctx.send(from, std::move(reply));
}

void Peer::on(const Find& find, PeerContext& ctx) {
  look_up(find.key, find, ctx);
}

void Peer::finish(const Find& find, const PendingLookup& search, PeerContext& ctx) {
  ctx.emit(Found{find.number, search.lookup.closest()});
}

void Peer::look_up(Key key, const Purpose& purpose, PeerContext& ctx) {
  const std::uint64_t number = ++last_request_;
  Lookup lookup(key, config_.k, ctx.id());
  lookup.add_candidates(table_.empty() ? config_.seeds : table_.closest(key, ctx.id()));
  lookups_[number] = {std::move(lookup), purpose, value_of(key, ctx)};
  continue_lookup(number, ctx);
}

void Peer::continue_lookup(std::uint64_t number, PeerContext& ctx) {
  Lookup& lookup = lookups_.at(number).lookup;
  for (const NodeId node : lookup.next(config_.alpha)) {
    ctx.send(node, FindRequest{number, lookup.key()});
    ctx.set_timer(RpcTimeout{number, node}, config_.reply_timeout);
  }

  if (!lookup.is_done()) return;
  const PendingLookup search = std::move(lookups_.extract(number).mapped());
  std::visit([&](const auto& purpose) { finish(purpose, search, ctx); }, search.purpose);
}

void Peer::on(const FindReply& reply, NodeId from, PeerContext& ctx) {
  update_contact(from, ctx);
  ctx.cancel_timer(RpcTimeout{reply.number, from});

  const auto found = lookups_.find(reply.number);
  if (found == lookups_.end()) return;

  PendingLookup& search = found->second;
  search.lookup.answered(from);
  search.lookup.add_candidates(reply.closest);
  if (reply.copy) {
    search.newest = std::max(search.newest, std::optional(value_of(*reply.copy, ctx)));
  }

  continue_lookup(reply.number, ctx);
}

void Peer::on(const RpcTimeout& timer, PeerContext& ctx) {
  table_.remove(timer.node);
  finish_store_at(timer.number, timer.node, ctx);

  const auto search = lookups_.find(timer.number);
  if (search == lookups_.end()) return;
  search->second.lookup.failed(timer.node);
  continue_lookup(timer.number, ctx);
}

}  // namespace octet::kademlia
