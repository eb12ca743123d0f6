#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"
#include "runtime/random.h"
#include "runtime/strong_number.h"

/// Keys are divided into a fixed number of *partitions* (Dynamo, §6.2, strategy 3) that all have
/// the same number of *replicas*. We call each replica of a partition a *slot*. When nodes join and
/// leave, slots change owners, but keys don't change slots.
namespace octet::slots {

using operators::operator==, operators::operator<<;

enum class Slot : std::uint32_t { max = UINT32_MAX };
enum class Partition : std::uint32_t { max = UINT32_MAX };

/// Version of a map, where a higher epoch supersedes a lower one.
enum class Epoch : std::uint64_t { max = UINT64_MAX };

/// Records which node owns which slot. Maps come from the operator, and no two have the same epoch.
struct SlotMap {
  Epoch epoch{};
  std::uint32_t replicas = 1;  // number of replicas of each partition; at least 1
  std::vector<NodeId> owners;  // by slot: all replicas of partition 0, then of partition 1, ...
  bool operator==(const SlotMap&) const = default;
};

/// Returns the slot's index in SlotMap::owners.
constexpr std::uint32_t number(Slot slot) {
  return static_cast<std::uint32_t>(slot);
}
/// Returns the partition's number, counting from 0.
constexpr std::uint32_t number(Partition partition) {
  return static_cast<std::uint32_t>(partition);
}

/// Returns the number of partitions, which requires map.replicas > 0.
inline std::uint32_t partitions_of(const SlotMap& map) {
  return static_cast<std::uint32_t>(map.owners.size()) / map.replicas;
}

/// Returns a key's partition. The map must have at least one partition.
inline Partition partition_of(const SlotMap& map, std::string_view key) {
  return Partition{static_cast<std::uint32_t>(mix(hash_of(key)) % partitions_of(map))};
}

/// Returns the partition that a slot replicates, without checking that the slot exists.
inline Partition partition_of(const SlotMap& map, Slot slot) {
  return Partition{number(slot) / map.replicas};
}

/// Returns the slot of one replica (0 to replicas - 1) of a partition, without checking bounds.
inline Slot slot_of(const SlotMap& map, Partition partition, std::uint32_t replica) {
  return Slot{number(partition) * map.replicas + replica};
}

/// Returns the slot's owner, or throws std::out_of_range if there is no such slot.
inline NodeId owner_of(const SlotMap& map, Slot slot) {
  return map.owners.at(number(slot));
}

}  // namespace octet::slots
