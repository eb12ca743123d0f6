#include "graders/harness/world/about.h"
#include "graders/stage3-partitioning/rebalancing/shard_cluster.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

/// The cluster's operator, who announces maps and waits for the moves that they call for.
namespace octet::rebalancing::grader {

bool ShardCluster::serves(NodeId server, Slot slot) const {
  if (!world_.is_up(server)) return false;
  const View view = this->view(server);
  const auto held = view.held.find(slot);
  return held != view.held.end() && held->second.serves;
}

bool ShardCluster::holds(NodeId server, Slot slot) const {
  return world_.is_up(server) && view(server).held.contains(slot);
}

void ShardCluster::announce(const SlotMap& map, const std::vector<NodeId>& to) {
  for (const NodeId id : to.empty() ? servers_ : to) world_.input(id, Input(NewMap{map}));
}

void ShardCluster::announce_where_missing(const SlotMap& map) {
  for (const NodeId id : servers_) {
    if (world_.is_up(id) && view(id).epoch != map.epoch) announce(map, {id});
  }
}

void ShardCluster::wait_until_settled(const SlotMap& map) {
  const auto is_settled = [&] { return !unserved_slot(map) && !leftover_copy(map); };
  if (world_.run_until(is_settled, bound())) return;
  if (world_.failure().empty() && pending_move(map).empty()) return;

  fail(describe("map {} must be in place after {}, but {}", number(map.epoch),
                codec::duration_text(bound()), pending_move(map)) +
       cite("3b.7"));
}

void ShardCluster::wait_until_serving(NodeId server, bool is_serving) {
  if (world_.run_until([&] { return serves(server, Slot{0}) == is_serving; }, bound())) return;
  fail(describe("{} must {} slot 0 within {}, but its view still shows the slot as {}",
                name(server), is_serving ? "serve" : "give away", codec::duration_text(bound()),
                is_serving ? "not served" : "served") +
       about_slot(server, Slot{0}) + about_epoch(server) + cite("3b.7"));
}

Description ShardCluster::pending_move(const SlotMap& map) const {
  if (const std::optional<Slot> slot = unserved_slot(map))
    return describe_unserved(owner_of(map, *slot), *slot);

  const std::optional<Copy> copy = checks_deletion_ ? leftover_copy(map) : std::nullopt;
  if (!copy) return "";
  const NodeId owner = owner_of(map, copy->slot);
  return describe("{} still holds slot {}, which belongs to {}", name(copy->server),
                  slots::number(copy->slot), name(owner)) +
         about_slot(copy->server, copy->slot) + about_slot(owner, copy->slot);
}

Description ShardCluster::describe_unserved(NodeId owner, Slot slot) const {
  // The owner can only wait, so the report follows the server that has the slot.
  const Description holder = whereabouts(slot);
  return grading::about(holder.mentions.nodes) +
         describe("{} does not serve its slot {}", name(owner), slots::number(slot)) + holder +
         about_slot(owner, slot);
}

std::optional<Slot> ShardCluster::unserved_slot(const SlotMap& map) const {
  for (const NodeId id : servers_) {
    if (!world_.is_up(id)) continue;
    const View view = this->view(id);
    for (std::uint32_t i = 0; i < map.owners.size(); ++i) {
      const auto held = view.held.find(Slot{i});
      const bool is_served = held != view.held.end() && held->second.serves;
      if (map.owners[i] == id && !is_served) return Slot{i};
    }
  }
  return std::nullopt;
}

/// Says who has a slot that its owner doesn't serve.
Description ShardCluster::whereabouts(Slot slot) const {
  for (const NodeId id : servers_) {
    if (!serves(id, slot)) continue;
    return describe("; {}, which shows map {}, still serves it", name(id), number(view(id).epoch)) +
           about_epoch(id) + about_slot(id, slot);
  }
  for (const NodeId id : servers_) {
    if (holds(id, slot))
      return describe("; {} holds it without serving it", name(id)) + about_slot(id, slot);
  }
  return "; no running server holds it";
}

std::optional<ShardCluster::Copy> ShardCluster::leftover_copy(const SlotMap& map) const {
  for (const NodeId id : servers_) {
    if (!world_.is_up(id)) continue;
    for (const auto& [slot, held] : view(id).held) {
      const std::uint32_t i = slots::number(slot);
      if (i < map.owners.size() && map.owners[i] != id) return Copy{id, slot};
    }
  }
  return std::nullopt;
}

}  // namespace octet::rebalancing::grader
