#include <algorithm>
#include <utility>

#include "peer.h"

// Each value is stored on the k nodes closest to the key (§2.3, §2.5).
namespace octet::kademlia {

void Peer::on(const Store& store, PeerContext& ctx) {
  look_up(store.key, store, ctx);
}

void Peer::finish(const Store& store, const PendingLookup& search, PeerContext& ctx) {
  const std::uint64_t version = search.newest ? search.newest->version + 1 : 1;
  replicate(search, {version, store.value, ctx.now()}, store.number, ctx);
}

void Peer::on(const Get& get, PeerContext& ctx) {
  look_up(get.key, get, ctx);
}

/// Reports the newest value found rather than the first, since some replicas can be stale.
void Peer::finish(const Get& get, const PendingLookup& search, PeerContext& ctx) {
  GetResult got{get.number, std::nullopt};
  if (search.newest) got.value = search.newest->text;
  ctx.emit(std::move(got));
}

/// Discards expired values and republishes the rest, because churn changes which nodes are closest.
void Peer::republish_values(PeerContext& ctx) {
  std::vector<Key> keys;
  for (const auto& [key, value] : values_) keys.push_back(key);
  for (const Key key : keys) {
    if (value_of(key, ctx)) {
      look_up(key, Republish{}, ctx);
    } else {
      values_.erase(key);
    }
  }
}

void Peer::finish(const Republish&, const PendingLookup& search, PeerContext& ctx) {
  if (search.newest) replicate(search, *search.newest, std::nullopt, ctx);
}

/// Stores the value on the k closest nodes, dropping our own copy if we are not among them.
void Peer::replicate(const PendingLookup& search, const Value& value,
                     std::optional<std::uint64_t> call, PeerContext& ctx) {
  const Key key = search.lookup.key();
  std::vector<NodeId> replicas = search.lookup.closest();
  replicas.insert(std::ranges::upper_bound(replicas, ctx.id(), CloserTo{key}), ctx.id());
  replicas.resize(std::min(replicas.size(), config_.k));

  if (std::erase(replicas, ctx.id()) > 0) {
    store_locally(key, value, ctx);
  } else {
    values_.erase(key);
  }

  // Use a fresh number so that a late FindReply cannot cancel the store's timer.
  const std::uint64_t number = ++last_request_;
  for (const NodeId node : replicas) {
    ctx.send(node, StoreRequest{number, key, copy_of(value, ctx)});
    ctx.set_timer(RpcTimeout{number, node}, config_.reply_timeout);
  }

  pending_stores_[number] = {call, {replicas.begin(), replicas.end()}};
  finish_store_at(number, ctx.id(), ctx);
}

void Peer::on(const StoreRequest& message, NodeId from, PeerContext& ctx) {
  update_contact(from, ctx);
  store_locally(message.key, value_of(message.copy, ctx), ctx);
  ctx.send(from, StoreReply{message.number});
}

/// Stores the newer of `value` and our copy, ignoring an expired copy even if its version is
/// higher.
void Peer::store_locally(Key key, const Value& value, const PeerContext& ctx) {
  values_[key] = std::max(value_of(key, ctx).value_or(value), value);
}

void Peer::on(const StoreReply& ack, NodeId from, PeerContext& ctx) {
  update_contact(from, ctx);
  ctx.cancel_timer(RpcTimeout{ack.number, from});
  finish_store_at(ack.number, from, ctx);
}

/// Stops waiting for `receiver`, which has either acknowledged the store or timed out.
void Peer::finish_store_at(std::uint64_t number, NodeId receiver, PeerContext& ctx) {
  const auto found = pending_stores_.find(number);
  if (found == pending_stores_.end()) return;

  PendingStore& pending = found->second;
  pending.receivers.erase(receiver);
  if (!pending.receivers.empty()) return;
  if (pending.call) ctx.emit(Stored{*pending.call});
  pending_stores_.erase(found);
}

std::optional<Peer::Value> Peer::value_of(Key key, const PeerContext& ctx) const {
  const auto found = values_.find(key);
  const bool is_live = found != values_.end() && ctx.now() < found->second.stored + config_.expiry;
  return is_live ? std::optional(found->second) : std::nullopt;
}

Copy Peer::copy_of(const Value& value, const PeerContext& ctx) {
  return {value.text, value.version, ctx.now() - value.stored};
}

Peer::Value Peer::value_of(const Copy& copy, const PeerContext& ctx) {
  return {copy.version, copy.value, ctx.now() - copy.age};
}

}  // namespace octet::kademlia
