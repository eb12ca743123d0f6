#include "graders/stage3-partitioning/quorums/store_load.h"

#include <fmt/format.h>

#include <map>
#include <memory>

#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::store::grader {
namespace {

/// How many of the latest reads of a key a write may take its context from.
constexpr std::size_t max_contexts = 4;

class RandomWorkload {
 public:
  RandomWorkload(StoreCluster& store, std::uint64_t seed)
      : store_(store), random_(seed, "requests") {}

  void issue_request() {
    const NodeId node = store_.nodes()[random_.below(store_.nodes().size())];
    const std::string key = workload_keys[random_.below(workload_keys.size())];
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
    for (auto read = reads.rbegin(); read != reads.rend() && late.size() < max_contexts; ++read) {
      const auto& end = store_.call_record(*read).end;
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

void schedule_requests(StoreCluster& store, Duration every, Duration until) {
  World& world = store.world();
  const auto load = std::make_shared<RandomWorkload>(store, world.seed());
  for (Duration at = world.now(); at < until; at += every) {
    world.at(at, [load] { load->issue_request(); });
  }
}

void expect_no_lost_writes(StoreCluster& store) {
  for (const std::string& key : workload_keys) {
    for (const NodeId node : store.nodes()) {
      const Got got = store.read(node, key);
      const Description violation = store.checker().check_final_values(key, got.values);
      if (violation.empty()) continue;
      fail(describe("after all faults node {} reads key {}: {}", node, quote(key), violation));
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

SlotMap schedule_map_changes(StoreCluster& store, Duration every, Duration until) {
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

void answer_late(World& world, Level level, bool moved) {
  constexpr Duration timeout = 3130ms;
  StoreCluster store(
      world, {.nodes = 7, .members = 3, .request_timeout = timeout, .retry_interval = 300ms});
  const NodeId node = store.nodes().back();
  SlotMap map = store.map();
  if (moved) map = next_map(map, first_of(store.others("k"), 3));
  store.announce(map, without(store.nodes(), {node}));
  world.run_for(12s).delay(sent_to(node), timeout * 6 / 10);
  const std::size_t put = store.put(node, "k", "a", {}, level);
  world.run_for(130ms);
  const std::size_t get = store.get(node, "k", level);
  world.run_for(timeout * 7 / 10).isolate(node);
  store.announce(changed(map, {}), {node});
  for (const std::size_t request : {put, get}) {
    store.wait(request);
    const Duration took = store.call_record(request).ended_at - store.call_record(request).at;
    if (took <= timeout + 20ms) continue;  // its answer may wait for the disk
    fail(fmt::format("a request must end within its request_timeout of {}, but takes {} (3e.6)",
                     codec::duration_text(timeout), codec::duration_text(took)));
  }
}

Setup random_setup(const World& world, bool sloppy) {
  grading::Random random(world.seed(), "setup");
  const auto copies = static_cast<std::uint32_t>(random.below(3) == 0 ? 3 : 1 + random.below(5));
  return {.nodes = copies + 2U,
          .members = copies + random.below(3),
          .partitions = 3,
          .copies = copies,
          .reads = 1 + random.below(copies),
          .writes = 1 + random.below(copies),
          .sloppy = sloppy,
          .request_timeout = 1430ms,
          .retry_interval = 70ms,
          .repair_interval = 1h};
}

PartitionedStore::PartitionedStore(World& world, const Setup& setup)
    : StoreCluster(world, setup), random_(world.seed(), "islands"), latest_(map()) {
  check_on_completion("", [this](std::size_t request) {
    if (const auto* got = std::get_if<Got>(&*call_record(request).end)) {
      contexts_[std::get<Get>(call_record(request).what).key].push_back(got->context);
    }
    return std::string();
  });
}

NodeId PartitionedStore::next_component(const std::string& key, std::size_t copies, bool sloppy) {
  world().run_for(50ms).heal();
  std::vector<NodeId> shuffled = nodes();
  grading::shuffle(shuffled, random_);
  if (below(16) == 0) {
    latest_ = next_map(latest_, first_of(shuffled, latest_.copies + below(3)));
    announce(latest_, nodes());
    world().run_for(100 * config().retry_interval);
  }
  if (below(4) == 0) lose_power(world(), {shuffled[below(shuffled.size())]});
  const std::vector<NodeId> counted = sloppy ? latest_.owners : owners_of(latest_, key);
  component_ = without(shuffled, counted);
  shuffled = without(shuffled, component_);
  if (sloppy) component_.clear();
  for (const NodeId node : first_of(shuffled, copies)) component_.push_back(node);
  world().partition({component_});
  return component_[below(component_.size())];
}

std::vector<NodeId> PartitionedStore::reachable_owners(const std::string& key) const {
  return without(owners_of(latest_, key), without(nodes(), component_));
}

std::size_t PartitionedStore::random_write(NodeId node, const std::string& key, Level level) {
  const Values& known = contexts_[key];
  const std::size_t age = below(max_contexts + 1);
  const std::string context =
      age < max_contexts && age < known.size() ? known[known.size() - 1 - age] : "";
  if (below(4) == 0) return del(node, key, context, level);
  return put(node, key, fmt::format("value {}", requests()), context, level);
}

void PartitionedStore::expect_success(std::size_t request) {
  if (std::holds_alternative<Get>(call_record(request).what)) return (void)expect_got(request);
  expect_stored(request);
}

}  // namespace octet::store::grader
