#include "graders/stage3-partitioning/quorums/store_load.h"

#include <fmt/format.h>

#include <map>
#include <memory>

namespace octet::store::trial {
namespace {

/// How many of the latest reads of a key a write may take its context from.
constexpr std::size_t contexts = 4;

class Load {
 public:
  Load(StoreCluster& store, std::uint64_t seed) : store_(store), random_(seed, "requests") {}

  void ask() {
    const NodeId node = store_.nodes()[random_.below(store_.nodes().size())];
    const std::string key = keys_of_load[random_.below(keys_of_load.size())];
    const std::string context = some_context(key);
    const std::uint64_t kind = random_.below(10);
    if (kind < 5) {
      reads_[key].push_back(store_.get(node, key));
    } else if (kind < 9) {
      store_.put(node, key, fmt::format("value {}", ++written_), kind < 8 ? context : "");
    } else {
      store_.del(node, key, context);
    }
  }

 private:
  std::string some_context(const std::string& key) {
    std::vector<std::string> late;
    const std::vector<std::size_t>& reads = reads_[key];
    for (auto read = reads.rbegin(); read != reads.rend() && late.size() < contexts; ++read) {
      const auto& end = store_.asked(*read).end;
      if (!end) continue;
      if (const auto* got = std::get_if<Got>(&*end)) late.push_back(got->context);
    }
    return late.empty() ? "" : late[random_.below(late.size())];
  }

  StoreCluster& store_;
  grading::Random random_;
  std::uint64_t written_ = 0;
  std::map<std::string, std::vector<std::size_t>> reads_;
};

}  // namespace

void keep_asking(StoreCluster& store, Duration every, Duration until) {
  World& world = store.world();
  const auto load = std::make_shared<Load>(store, world.seed());
  for (Duration at = world.now(); at < until; at += every) {
    world.at(at, [load] { load->ask(); });
  }
}

void expect_all_is_there(StoreCluster& store) {
  for (const std::string& key : keys_of_load) {
    for (const NodeId node : store.nodes()) {
      const Got got = store.read(node, key);
      const std::string wrong = store.rules().whole(key, got.values);
      if (wrong.empty()) continue;
      fail(fmt::format("after all faults node {} reads key {:?}: {}", node.value, key, wrong));
    }
  }
}

SlotMap next_map(const SlotMap& map, const std::vector<NodeId>& members) {
  SlotMap next = changed(map, {});
  for (std::size_t slot = 0; slot < next.owners.size(); ++slot) {
    next.owners[slot] = members[(slot / map.copies + slot) % members.size()];
  }
  return next;
}

SlotMap keep_changing_maps(StoreCluster& store, Duration every, Duration until) {
  World& world = store.world();
  grading::Random random(world.seed(), "maps");
  SlotMap map = store.map();
  for (Duration at = world.now() + every / 2; at < until; at += every) {
    std::vector<NodeId> members = store.nodes();
    while (members.size() > map.copies && random.below(3) > 0) {
      members.erase(members.begin() + static_cast<std::ptrdiff_t>(random.below(members.size())));
    }
    map = next_map(map, members);
    for (const NodeId node : store.nodes()) {
      const Duration late = every * static_cast<std::int64_t>(random.below(100)) / 100;
      world.at(at + late, [&store, map, node] { store.announce(map, {node}); });
    }
  }
  return map;
}

}  // namespace octet::store::trial
