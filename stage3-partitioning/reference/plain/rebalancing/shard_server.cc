#include "shard_server.h"

#include "runtime/codec/bytes.h"
#include "runtime/inside.h"

namespace octet::rebalancing {

void ShardServer::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  octet::start_inside(slots_, ctx, recovered);
}

void ShardServer::on(const NewMap& input, Context& ctx) {
  octet::inside(slots_, ctx, slots::SlotStoreProtocol::Input(slots::NewMap{input.map}));
}

void ShardServer::on(const Request& request, Context& ctx) {
  if (!slots_.serves(slot_of(key_of(request.operation)))) {
    ctx.emit(NotOwner{request.id, slots_.map()});
    return;
  }
  ctx.emit(Done{request.id, result_of(request, ctx)});
}

void ShardServer::on(const slots::SlotStoreProtocol::Message& message, NodeId from, Context& ctx) {
  octet::inside(slots_, ctx, message, from);
}

void ShardServer::on(const slots::SlotStoreProtocol::Timer& timer, Context& ctx) {
  octet::inside(slots_, ctx, timer);
}

Slot ShardServer::slot_of(const std::string& key) const {
  const SlotMap& map = slots_.map();
  return slots::slot_of(map, slots::partition_of(map, key), 0);
}

KeyState ShardServer::state_of(const std::string& key) const {
  KeyState state;
  const slots::Contents& contents = slots_.contents(slot_of(key));
  const auto position = contents.find(key);
  if (position != contents.end()) decode(position->second, state);
  return state;
}

Result ShardServer::result_of(const Request& request, Context& ctx) {
  const std::string& key = key_of(request.operation);
  KeyState state = state_of(key);
  if (std::holds_alternative<Get>(request.operation)) return read(state, ctx.wall_clock());
  if (const auto before = answer_to(state, request.id)) return *before;

  const Written written = write(state, request, ctx.wall_clock());
  store_key(key, state, ctx);
  return written;
}

void ShardServer::store_key(const std::string& key, const KeyState& state, Context& ctx) {
  const slots::StoreKey input{slot_of(key), key, encode(state)};
  octet::inside(slots_, ctx, slots::SlotStoreProtocol::Input(input));
}

View ShardServer::view() const {
  View view{.epoch = slots_.map().epoch, .held = {}};
  for (const Slot slot : slots_.held()) {
    view.held[slot] = {.serves = slots_.serves(slot), .keys = slots_.contents(slot).size()};
  }
  return view;
}

}  // namespace octet::rebalancing
