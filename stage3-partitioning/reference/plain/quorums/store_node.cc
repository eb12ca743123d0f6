#include "store_node.h"

#include <limits>

#include "runtime/inside.h"

namespace octet::store {

void StoreNode::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  octet::start_inside(slots_, ctx, recovered);
  for (const Protocol::Record& record : recovered) {
    const auto* hint = std::get_if<Hint>(&record);
    if (hint != nullptr) hints_.merge(hint->slot, hint->key, hint->copy);
  }

  incarnation_ = ctx.choose(std::numeric_limits<std::uint64_t>::max());
}

void StoreNode::on(const NewMap& update, Context& ctx) {
  const slots::SlotStoreProtocol::Input input = slots::NewMap{update.map};
  octet::inside(slots_, ctx, input);
}

/// Adopting the map from a rejection lets us catch up after missing the operator's update.
void StoreNode::on(const NotServed& rejection, NodeId, Context& ctx) {
  on(NewMap{rejection.map}, ctx);
}

void StoreNode::on(const slots::SlotStoreProtocol::Message& message, NodeId node, Context& ctx) {
  octet::inside(slots_, ctx, message, node);
}

void StoreNode::on(const slots::SlotStoreProtocol::Timer& timer, Context& ctx) {
  octet::inside(slots_, ctx, timer);
}

View StoreNode::view() const {
  View view;
  view.epoch = slots_.map().epoch;

  for (const Slot slot : slots_.served()) {
    View::Keys& keys = view.slots[slot];
    for (const auto& [key, state] : slots_.contents(slot)) keys[key] = copy_of(slot, key).values();
  }

  for (const auto& [slot, keys] : hints_.by_slot()) {
    for (const auto& [key, copy] : keys) view.hints[slot][key] = copy.values();
  }
  return view;
}

}  // namespace octet::store
