#include "graders/stage3-partitioning/scenarios.h"

#include <algorithm>

namespace octet::partitioning::grader {

std::vector<NodeId> ids_of_size(std::size_t size) {
  return first_of({21, 4, 9, 37, 2, UINT32_MAX, 1}, size);
}

slots::SlotMap changed(slots::SlotMap map, const std::map<slots::Slot, NodeId>& owners) {
  map.epoch = slots::Epoch{static_cast<std::uint64_t>(map.epoch) + 1};
  for (const auto& [slot, owner] : owners) map.owners.at(slots::number(slot)) = owner;
  return map;
}

void lose_power(World& world, const std::vector<NodeId>& nodes) {
  for (const NodeId node : nodes) world.crash(node);
  for (const NodeId node : nodes) world.restart(node);
}

sim::Filter containing(std::string bytes) {
  return [=](const Envelope& message) { return message.bytes.find(bytes) != std::string::npos; };
}

void drop_after_first(World& world, NodeId from, const std::vector<NodeId>& to,
                      std::size_t messages) {
  const auto sent = std::make_shared<std::map<NodeId, std::size_t>>();
  world.drop([=](const Envelope& message) {
    if (message.from != from || !std::ranges::contains(to, message.to)) return false;
    return ++(*sent)[message.to] > messages;
  });
}

std::shared_ptr<const Traffic> measure(World& world) {
  struct Meter {
    Traffic traffic;
    sim::Observation observation;
  };

  const auto meter = std::make_shared<Meter>();
  meter->observation = world.observe([&traffic = meter->traffic](const Envelope& message) {
    ++traffic.messages;
    traffic.bytes += message.bytes.size();
    traffic.largest = std::max<std::uint64_t>(traffic.largest, message.bytes.size());
  });
  return {meter, &meter->traffic};
}

}  // namespace octet::partitioning::grader
