#include "stage3-partitioning/apps/store/maps.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "runtime/parse.h"

namespace octet::slots::demo {

SlotMap make_initial_map(const std::vector<NodeId>& members) {
  const auto count = static_cast<std::uint32_t>(members.size());
  const std::uint32_t replicas = std::min(max_replicas_in_demo, count);
  SlotMap map{.epoch = Epoch{1}, .replicas = replicas, .owners = {}};
  for (std::uint32_t slot = 0; slot < partitions_in_demo * replicas; ++slot) {
    // Assign round-robin, shifting by one each round so that a node shares partitions with many
    // peers.
    map.owners.push_back(members[(slot + slot / count) % count]);
  }
  return map;
}

std::vector<NodeId> members_of(const SlotMap& map) {
  const std::set<NodeId> members(map.owners.begin(), map.owners.end());
  return {members.begin(), members.end()};
}

std::string to_string(const SlotMap& map) {
  std::string text = fmt::format("map {} {}", static_cast<std::uint64_t>(map.epoch), map.replicas);
  for (const NodeId owner : map.owners) text += fmt::format(" {}", owner.value);
  return text;
}

std::optional<SlotMap> map_of(std::string_view text) {
  // The format is "map EPOCH REPLICAS OWNER...".
  const std::vector<std::string> words = split_at_spaces(text);
  if (words.size() < 4 || words[0] != "map") return std::nullopt;
  const auto epoch = to_integer<std::uint64_t>(words[1]);
  const auto replicas = to_integer<std::uint32_t>(words[2]);
  if (!epoch || !replicas || *replicas == 0) return std::nullopt;

  SlotMap map{.epoch = Epoch{*epoch}, .replicas = *replicas, .owners = {}};
  for (std::size_t i = 3; i < words.size(); ++i) {
    const auto owner = to_integer<std::uint32_t>(words[i]);
    if (!owner) return std::nullopt;
    map.owners.emplace_back(*owner);
  }
  return map.owners.size() % map.replicas == 0 ? std::optional(map) : std::nullopt;
}

}  // namespace octet::slots::demo
