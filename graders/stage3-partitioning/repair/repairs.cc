#include "graders/stage3-partitioning/repair/repairs.h"

#include <algorithm>
#include <functional>
#include <map>

#include "graders/harness/text.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::store::grader {
namespace {

/// Polling interval. Taking a view copies all of a node's data, which is too slow to do after every
/// event.
constexpr Duration step = 50ms;

/// Filters out deleted keys.
View::Keys live_keys(View::Keys keys) {
  std::erase_if(keys, [](const auto& entry) { return entry.second.empty(); });
  return keys;
}

struct Copy {
  NodeId node;
  View::Keys keys;
};

Values values_of(const Copy& replica, const std::string& key) {
  const auto place = replica.keys.find(key);
  return place == replica.keys.end() ? Values() : place->second;
}

Description difference(const Copy& one, const Copy& other) {
  for (const auto& [key, values] : one.keys) {
    const Values others = values_of(other, key);
    if (values == others) continue;
    return describe("{} has {} for key {}, but {} has {}", name(one.node), to_string(values),
                    in_quotes(key), name(other.node), to_string(others));
  }
  return one.keys.size() == other.keys.size() ? "" : difference(other, one);
}

/// Describes a difference between two replicas of a partition, ignoring nodes that are down or in
/// `except`.
Description difference(const StoreCluster& store, const std::vector<NodeId>& except) {
  std::map<slots::Partition, Copy> first;
  for (const NodeId node : without(store.nodes(), except)) {
    if (!store.world().is_up(node)) continue;
    for (const auto& [slot, keys] : store.view(node).slots) {
      const Copy replica{node, live_keys(keys)};
      const auto [place, is_first] = first.try_emplace(partition_of(store.map(), slot), replica);
      if (is_first) continue;
      if (Description found = difference(place->second, replica); !found.empty()) return found;
    }
  }
  return "";
}

Description hints_left(const StoreCluster& store) {
  for (const NodeId node : store.nodes()) {
    if (!store.world().is_up(node)) continue;
    for (const auto& [slot, keys] : store.view(node).hints) {
      if (keys.empty()) continue;
      return describe("{} still has a hint of key {} for slot {}", name(node),
                      in_quotes(keys.begin()->first), slots::number(slot));
    }
  }
  return "";
}

/// Polls until `check` reports no violation, returning "" on success or the last violation on
/// timeout.
std::string wait(World& world, Duration within, const std::function<Description()>& check) {
  std::string last = check();
  for (const Duration end = world.now() + within; !last.empty() && world.now() < end;) {
    constexpr int max_polls = 500;
    world.run_for(std::max(step, within / max_polls));
    if (!world.failure().empty()) return "";
    last = check();
  }
  return last;
}

}  // namespace

Values local_values(const StoreCluster& store, NodeId node, const std::string& key) {
  const View view = store.view(node);
  for (const Slot slot : slots_of(store.map(), key)) {
    const auto place = view.slots.find(slot);
    if (place != view.slots.end()) return values_of({node, place->second}, key);
  }
  return {};
}

std::vector<NodeId> hint_holders(const StoreCluster& store, Slot slot, const std::string& key) {
  std::vector<NodeId> nodes;
  for (const NodeId node : store.nodes()) {
    if (!store.world().is_up(node)) continue;
    const View view = store.view(node);
    const auto place = view.hints.find(slot);
    if (place != view.hints.end() && place->second.contains(key)) nodes.push_back(node);
  }
  return nodes;
}

void wait_until_equal(const StoreCluster& store, const std::vector<NodeId>& except) {
  const Description found =
      wait(store.world(), store.repair_bound(), [&] { return difference(store, except); });
  if (found.empty()) return;
  fail(describe("all replicas must be equal after {} with no faults or requests, but {}",
                codec::duration_text(store.repair_bound()), found) +
       cite("3f.4"));
}

void wait_for_handoff(const StoreCluster& store) {
  const Description found =
      wait(store.world(), store.repair_bound(), [&] { return hints_left(store); });
  if (found.empty()) return;
  fail(describe("all hints must be handed off within {}, but {}",
                codec::duration_text(store.repair_bound()), found) +
       cite("3f.2"));
}

void wait_until_held(const StoreCluster& store, NodeId node, const std::string& key,
                     const Values& values, const Violation& why, std::optional<Duration> within) {
  const Duration bound = within.value_or(store.repair_bound());
  const std::string found = wait(store.world(), bound, [&]() -> Description {
    const Values now = local_values(store, node, key);
    return now == values ? "" : to_string(now);
  });
  if (found.empty()) return;
  fail(describe("the replica at {} must have {} for key {} after {}, but has {}: ", name(node),
                to_string(values), in_quotes(key), codec::duration_text(bound), found) +
       why);
}

void expect_to_stay(const StoreCluster& store, const std::vector<NodeId>& nodes,
                    const std::string& key, const Values& values) {
  store.world().always("a repair undoes nothing", [=, &store]() -> Violation {
    for (const NodeId node : nodes) {
      if (!store.world().is_up(node)) continue;
      const Values now = local_values(store, node, key);
      if (now == values) continue;

      if (values.empty()) {
        return describe("{} must not bring deleted keys back, but it has {} again for key {}",
                        name(node), to_string(now), in_quotes(key)) +
               cite("3f.1");
      }
      return describe("{} must keep {} for key {}, which replaced all other values, but has {}",
                      name(node), to_string(values), in_quotes(key), to_string(now)) +
             cite("3f.1");
    }
    return "";
  });
}

Description name(NodeId node) {
  return describe("node {}", node);
}

Description in_quotes(const std::string& key) {
  std::string text;
  codec::write_json_string(text, key);
  return describe_json(grading::shortened(text, 40));
}

Description to_string(const Values& values) {
  if (values.empty()) return "nothing";
  Description text;
  for (const std::string& value : values) text += (text.empty() ? "" : ", ") + in_quotes(value);
  return grading::shortened("[" + text + "]", 100);
}

}  // namespace octet::store::grader
