#include <utility>

#include "runtime/codec/bytes.h"
#include "store_node.h"

/// How a node coordinates a request by contacting the replicas of its key (§4.5).
namespace octet::store {
namespace {

/// Actors are 63-bit numbers, which makes a collision very unlikely.
constexpr std::uint64_t possible_actors = std::uint64_t{1} << 63;

/// Returns nullopt if the context is invalid. An empty context has seen nothing.
std::optional<VersionVector> decode_context(const std::string& encoded) {
  VersionVector context;
  try {
    if (!encoded.empty()) decode(encoded, context);
  } catch (const DecodeError&) {
    return std::nullopt;
  }
  return context;
}

}  // namespace

void StoreNode::on(const Get& get, Context& ctx) {
  begin(get.number, {.key = get.key}, ctx);
}

void StoreNode::on(const Put& put, Context& ctx) {
  begin_write(put.number, put.key, put.value, put.context, ctx);
}

void StoreNode::on(const Delete& del, Context& ctx) {
  begin_write(del.number, del.key, std::nullopt, del.context, ctx);
}

void StoreNode::begin_write(std::uint64_t number, const std::string& key,
                            std::optional<std::string> value, const std::string& encoded_context,
                            Context& ctx) {
  const std::optional<VersionVector> context = decode_context(encoded_context);
  if (!context) {
    ctx.emit(Failed{number});
    return;
  }

  // Create the version just once, so that a retry can't make the write its own sibling.
  ActorState& writer = actor_for(key, ctx);
  writer.own.write(writer.actor, std::move(value), *context);

  // Send all of `own`, or the replicas would take our earlier versions to have been replaced.
  begin(number, {.key = key, .is_write = true, .copy = writer.own}, ctx);
}

/// If we don't remember writing the key, we become a new actor, whose dots can't have been used.
StoreNode::ActorState& StoreNode::actor_for(const std::string& key, Context& ctx) {
  if (!actors_.contains(key)) actors_[key] = {.actor = ctx.choose(possible_actors)};
  return actors_.at(key);
}

void StoreNode::begin(std::uint64_t number, Pending request, Context& ctx) {
  pending_[number] = std::move(request);
  ctx.set_timer(RequestTimedOut{number}, config_.request_timeout);
  ask_replicas(number, ctx);
}

/// Sends the request to the replicas that haven't replied, which may include this node.
void StoreNode::ask_replicas(std::uint64_t number, Context& ctx) {
  const RequestId id{incarnation_, number};
  const Pending& request = pending_.at(number);

  for (const auto& [node, slot, fallback] : targets(request)) {
    if (request.is_write) {
      ctx.send(node, WriteReplica{id, slot, request.key, request.copy, fallback});
    } else {
      ctx.send(node, ReadReplica{id, slot, request.key, fallback});
    }
  }
  ctx.set_timer(RetryTimeout{number}, config_.retry_interval);
}

void StoreNode::on(const RetryTimeout& timer, Context& ctx) {
  ++pending_.at(timer.number).retries;
  ask_replicas(timer.number, ctx);
}

}  // namespace octet::store
