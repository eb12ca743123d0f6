#include "plan.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <tuple>

#include "runtime/check.h"

namespace octet::slots {
namespace {

/// Derives the next map from the current one by reassigning one slot at a time.
class Planner {
 public:
  Planner(const SlotMap& now, const std::set<NodeId>& members)
      : now_(now), map_(now), members_(members) {
    for (const NodeId id : members) slots_[id] = std::ranges::count(now.owners, id);
  }

  SlotMap build() {
    map_.epoch = Epoch{static_cast<std::uint64_t>(now_.epoch) + 1};
    assign_orphans();
    spread_replicas();
    balance();
    return map_;
  }

 private:
  void assign_orphans();
  void spread_replicas();
  void balance();

  std::size_t replicas_at(NodeId member, Partition partition) const;
  NodeId least_loaded(Partition partition) const;
  void move_one(NodeId from, NodeId to);
  void assign(Slot slot, NodeId to);

  const SlotMap& now_;
  SlotMap map_;
  const std::set<NodeId>& members_;
  std::map<NodeId, std::ptrdiff_t> slots_;  // number of slots per member
};

/// Reassigns the slots of nodes that are no longer members.
void Planner::assign_orphans() {
  for (std::uint32_t i = 0; i < map_.owners.size(); ++i) {
    const Slot slot{i};
    if (members_.contains(owner_of(map_, slot))) continue;
    assign(slot, least_loaded(partition_of(map_, slot)));
  }
}

/// Ensures that, for each partition, the number of replicas per member varies by at most one.
void Planner::spread_replicas() {
  for (std::uint32_t i = 0; i < map_.owners.size(); ++i) {
    const Slot slot{i};
    const Partition partition = partition_of(map_, slot);
    const NodeId fewest = least_loaded(partition);
    const std::size_t replicas = replicas_at(owner_of(map_, slot), partition);
    if (replicas > replicas_at(fewest, partition) + 1) assign(slot, fewest);
  }
}

/// Moves slots from the fullest member to the emptiest until they differ by at most one.
void Planner::balance() {
  for (;;) {
    const auto [least, most] =
        std::ranges::minmax_element(members_, {}, [&](NodeId id) { return slots_.at(id); });
    if (slots_.at(*most) <= slots_.at(*least) + 1) return;
    move_one(*most, *least);
  }
}

/// Moves one slot without undoing spread_replicas(). Since `from` owns more slots than `to`, it
/// holds more replicas of some partition. The difference is exactly one, because replicas are
/// spread evenly, and moving one replica therefore just swaps the two members' counts. To save a
/// transfer, we prefer a slot that is moving anyway.
void Planner::move_one(NodeId from, NodeId to) {
  std::optional<Slot> chosen;
  for (std::uint32_t i = 0; i < map_.owners.size(); ++i) {
    const Slot slot{i};
    const Partition partition = partition_of(map_, slot);
    if (owner_of(map_, slot) != from || replicas_at(from, partition) <= replicas_at(to, partition))
      continue;
    const bool moves_anyway = owner_of(now_, slot) != from;
    if (!chosen || moves_anyway) chosen = slot;
    if (moves_anyway) break;
  }

  OCTET_CHECK(chosen, "a member with more slots has more replicas of some partition");
  assign(*chosen, to);
}

std::size_t Planner::replicas_at(NodeId member, Partition partition) const {
  std::size_t replicas = 0;
  for (std::uint32_t replica = 0; replica < map_.replicas; ++replica) {
    if (owner_of(map_, slot_of(map_, partition, replica)) == member) ++replicas;
  }
  return replicas;
}

/// Returns the member with the fewest replicas of the partition, breaking ties by fewest slots.
NodeId Planner::least_loaded(Partition partition) const {
  return *std::ranges::min_element(members_, {}, [&](NodeId id) {
    return std::tuple(replicas_at(id, partition), slots_.at(id));
  });
}

void Planner::assign(Slot slot, NodeId to) {
  NodeId& owner = map_.owners.at(number(slot));
  if (members_.contains(owner)) --slots_.at(owner);
  ++slots_.at(to);
  owner = to;
}

}  // namespace

SlotMap plan(const SlotMap& now, const std::vector<NodeId>& members) {
  const auto distinct = std::ranges::to<std::set>(members);
  return distinct.empty() ? now : Planner(now, distinct).build();
}

}  // namespace octet::slots
