#pragma once

#include <cstdint>
#include <ostream>
#include <string>
#include <vector>

#include "graders/stage3-partitioning/scenarios.h"
#include "runtime/text/description.h"

/// Builds maps for the tests without relying on the solution's plan(). We keep this part's helpers
/// in a separate namespace to avoid clashes with a solution's names.
namespace octet::rebalancing::grader {

using namespace partitioning::grader;
using slots::Epoch;
using slots::Slot;
using slots::SlotMap;

/// Returns an initial map with one replica per partition, assigned round-robin.
SlotMap assigned_to(const std::vector<NodeId>& members, std::uint32_t slots);

/// Returns the successor of `map`, with all slots assigned round-robin.
SlotMap reassigned(const SlotMap& map, const std::vector<NodeId>& members);

/// Returns a key that hashes to this slot, a different one for each `number`.
std::string key_in(const SlotMap& map, Slot slot, int number = 0);

constexpr std::uint64_t number(Epoch epoch) {
  return static_cast<std::uint64_t>(epoch);
}

/// Formats an id as "server 21".
Description name(NodeId id);

/// Points the explanation to the step at which a server last got, gave away or deleted the slot.
Description about_slot(NodeId server, Slot slot);

/// Points the explanation to the step at which a server last adopted a map.
Description about_epoch(NodeId server);

/// Formats slots and their owners as "{0: 21, 1: 4}".
std::string to_string(const SlotMap& map);

}  // namespace octet::rebalancing::grader

namespace octet::slots {

/// GoogleTest finds this printer by argument-dependent lookup. It is static to avoid clashing with
/// a solution's own.
[[maybe_unused]] static void PrintTo(const SlotMap& map, std::ostream* out) {
  *out << "epoch " << static_cast<std::uint64_t>(map.epoch) << ", "
       << rebalancing::grader::to_string(map);
}

}  // namespace octet::slots
