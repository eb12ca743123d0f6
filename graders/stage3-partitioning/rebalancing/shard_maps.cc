#include "graders/stage3-partitioning/rebalancing/shard_maps.h"

#include <fmt/format.h>

#include "graders/harness/world/about.h"
#include "runtime/describe.h"

namespace octet::rebalancing::grader {

SlotMap assigned_to(const std::vector<NodeId>& members, std::uint32_t slots) {
  SlotMap map{.epoch = Epoch{1}, .replicas = 1, .owners = {}};
  for (std::uint32_t i = 0; i < slots; ++i) map.owners.push_back(members[i % members.size()]);
  return map;
}

SlotMap reassigned(const SlotMap& map, const std::vector<NodeId>& members) {
  SlotMap next = assigned_to(members, static_cast<std::uint32_t>(map.owners.size()));
  next.epoch = Epoch{number(map.epoch) + 1};
  return next;
}

std::string key_in(const SlotMap& map, Slot slot, int number) {
  int found = 0;
  for (int i = 0;; ++i) {
    std::string key = fmt::format("key {}", i);
    const Slot place = slots::slot_of(map, slots::partition_of(map, key), 0);
    if (place == slot && found++ == number) return key;
  }
}

Description name(NodeId id) {
  return describe("server {}", id);
}

Description about_slot(NodeId server, Slot slot) {
  return grading::about_field(server, fmt::format("held.{}.serves", slots::number(slot)));
}

Description about_epoch(NodeId server) {
  return grading::about_field(server, "epoch");
}

std::string to_string(const SlotMap& map) {
  std::string text;
  for (std::size_t i = 0; i < map.owners.size(); ++i) {
    text += fmt::format("{}{}: {}", i == 0 ? "" : ", ", i, map.owners[i].value);
  }
  return "{" + text + "}";
}

}  // namespace octet::rebalancing::grader
