#include "store_node.h"

#include <limits>

#include "runtime/inside.h"

namespace octet::store {

void StoreNode::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  octet::start_inside(hints_, ctx, recovered);
  handle_slot_events(octet::start_inside(slots_, ctx, recovered));
  for (const Slot slot : slots_.served()) build_tree(slot);
  incarnation_ = ctx.choose(std::numeric_limits<std::uint64_t>::max());
  ctx.set_timer(RepairTimeout{}, config_.repair_interval / 2, config_.repair_interval);
}

void StoreNode::on(const NewMap& update, Context& ctx) {
  const slots::SlotStoreProtocol::Input input = slots::NewMap{update.map};
  handle_slot_events(octet::inside(slots_, ctx, input));
}

/// Adopting the map from a rejection lets us catch up after missing the operator's update.
void StoreNode::on(const NotServed& update, NodeId, Context& ctx) {
  on(NewMap{update.map}, ctx);
}

void StoreNode::on(const slots::SlotStoreProtocol::Message& message, NodeId node, Context& ctx) {
  handle_slot_events(octet::inside(slots_, ctx, message, node));
}

void StoreNode::on(const slots::SlotStoreProtocol::Timer& timer, Context& ctx) {
  handle_slot_events(octet::inside(slots_, ctx, timer));
}

View StoreNode::view() const {
  const auto shown = [](const Keys& keys) {
    View::Keys values;
    for (const auto& [key, copy] : keys) values[key] = copy.values();
    return values;
  };

  View view;
  view.epoch = slots_.map().epoch;
  for (const Slot slot : slots_.served()) view.slots[slot] = shown(copies_in(slot));
  for (const auto& [slot, hinted] : hints_.all()) view.hints[slot] = shown(hinted);
  return view;
}

}  // namespace octet::store
