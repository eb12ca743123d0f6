
#include <set>

#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage3-partitioning/quorums/store_load.h"
#include "graders/stage3-partitioning/repair/repairs.h"
#include "runtime/describe.h"

/// Tests that replicas converge after random faults.
namespace octet::store::grader {
namespace {

/// Values that a node's slots have held during its current incarnation.
struct ReplicaHistory {
  std::uint64_t incarnation = 0;
  std::uint64_t handled = 0;
  std::map<Slot, std::set<std::string>> last = {};
  std::map<Slot, std::set<std::string>> ever = {};
};

/// Since all written values are unique, a value that reappears in a replica has been resurrected.
Violation check_replicas(const StoreCluster& store, NodeId node, ReplicaHistory& history) {
  const World& world = store.world();
  if (!world.is_up(node) || history.handled == world.handled(node)) return "";
  if (history.incarnation != world.incarnation(node)) history = {world.incarnation(node)};
  history.handled = world.handled(node);

  // Views are expensive, so we look only when a pending disk write signals a change.
  if (world.is_durable(node)) return "";
  for (const auto& [slot, keys] : store.view(node).slots) {
    std::set<std::string> now;
    for (const auto& [key, values] : keys) now.insert(values.begin(), values.end());
    for (const std::string& value : now) {
      if (history.ever[slot].insert(value).second || history.last[slot].contains(value)) continue;
      return describe("{} must not bring a replaced value back, but has {} again", name(node),
                      in_quotes(value)) +
             cite("3f.1");
    }
    history.last[slot] = std::move(now);
  }
  return "";
}

void repair_after_faults(World& world) {
  RandomStore store(
      world, random_setup(world, /*sloppy=*/world.seed() % 3 > 0, /*repair_interval=*/700ms));
  for (const NodeId node : store.nodes()) {
    world.always("a repair undoes nothing", [&store, node, history = ReplicaHistory()]() mutable {
      return check_replicas(store, node, history);
    });
  }

  Nemesis nemesis = store.nemesis(/*moves=*/world.seed() % 2 == 0);
  nemesis.expect_progress = [&](const std::vector<NodeId>& healthy) {
    if (healthy == store.nodes()) {
      store.settle();
      return;
    }
    mark("replicas must become equal while nodes are away");
    wait_until_equal(store, without(store.nodes(), healthy));
  };
  run_nemesis(world, nemesis);

  store.write(store.nodes().front(), "x", "the last");
  wait_for_handoff(store);
  wait_until_equal(store);

  for (const std::string& key : workload_keys) {
    const Values values = local_values(store, owners_of(store.latest_map(), key).front(), key);
    const Violation violation = store.checker().check_final_values(key, values);
    if (!violation.empty())
      fail("after all repairs a replica is wrong: " + violation + cite("3f.4"));
  }
}

/// Writes drawn keys and values while each node in turn is away. Requests run one at a time, so we
/// know what every replica must hold in the end.
void repair_drawn_data(World& world) {
  Random random(world.seed(), "writes");
  grading::DrawnWorkload workload(world.seed(), {.burst = 7, .keys = 31, .bytes = 100'000});
  StoreCluster store(world, {.partitions = one_of<std::uint32_t>(random, {1, 3}),
                             .max_batch_bytes = grading::log_uniform(random, 1'000'000)});

  std::map<std::string, Values> expected;
  for (const NodeId away : store.nodes()) {
    world.isolate(away);
    for (std::size_t i = 0; i < workload.magnitudes().burst; ++i) {
      const std::string key = workload.key(random);
      const auto value = one_in(random, 4) ? std::nullopt : std::optional(workload.value(random));
      store.replace(one_of(random, without(store.nodes(), {away})), key, value);
      expected[key] = value ? Values{*value} : Values{};
    }

    if (one_in(random, 2)) {
      world.crash(away);
      world.restart(away);
    }
    world.heal();
    wait_until_equal(store);
  }

  for (const auto& [key, values] : expected) {
    if (local_values(store, store.nodes().front(), key) == values) continue;
    fail(describe("the replicas agree on key {}, but not on the result of its last write",
                  in_quotes(key)) +
         cite("3f.1"));
  }
}

GRADED_TEST(AntiEntropy, RandomFaults, 4,
            "after random faults, the replicas converge and hold every Stored value that has not "
            "been replaced" +
                cite("3f.1", "3f.2", "3f.3", "3f.4")) {
  grading::expect_marks(
      {"replicas must become equal while nodes are away", "a node is down when slots move"});
  simulate({.runs = 100}, repair_after_faults);
  simulate({.runs = 8}, repair_drawn_data);
}

/// With one of four nodes down for good, each remaining node misses a third of the writes and holds
/// hints for many slots. In the single-replica case, clients also keep reading a key of the dead
/// node.
void repair_without_one(World& world, std::uint32_t replicas, std::uint32_t partitions) {
  StoreCluster store(world, {.nodes = 4,
                             .partitions = partitions,
                             .replicas = replicas,
                             .reads = 1,
                             .writes = replicas == 1 ? 1U : 2U,
                             .sloppy = true});
  const std::vector<NodeId> up = first_of(store.nodes(), 3);
  world.crash(store.nodes().back());

  const std::size_t writes_per_turn = 2UL * partitions;
  for (std::size_t away = 0; away < 3; ++away) {
    world.heal();
    world.isolate(up[away]);
    for (std::size_t i = 0; i < writes_per_turn; ++i) {
      store.put(up[(away + 1) % 3], std::to_string(store.requests()), "v");
    }
    for (std::size_t i = 0; i < writes_per_turn; ++i)
      store.expect_stored(away * writes_per_turn + i);
  }

  std::string unwritten;
  while (store.owners(unwritten).front() != store.nodes().back()) unwritten += '+';
  for (Duration at = 0ms; replicas == 1 && at < store.repair_bound(); at += 80ms) {
    for (const NodeId node : up)
      world.at(world.now() + at, [&, node] { store.get(node, unwritten); });
  }

  // Allow extra time, since picking peers randomly could be unlucky for one partition.
  world.heal();
  world.run_for((replicas == 1 ? 1 : 3) * store.repair_bound());
  for (const NodeId node : up) {
    View view = store.view(node);
    for (std::size_t put = 0; put < 3 * writes_per_turn; ++put) {
      const std::string key = std::to_string(put);
      for (const Slot slot : slots_of(store.map(), key)) {
        if (owner_of(store.map(), slot) != node || view.slots[slot][key] == Values{"v"}) continue;
        fail(describe("{} must get key {} although another node is down, but lacks it", name(node),
                      in_quotes(key)) +
             cite("3f.2", "3f.4"));
      }
    }
  }
}

GRADED_TEST(AntiEntropy, ContinuesWhileANodeIsDown, 1,
            "busy nodes keep repairing each other while another node stays down" +
                cite("3f.2", "3f.4")) {
  simulate({}, [](World& world) { repair_without_one(world, /*replicas=*/1, /*partitions=*/100); });
  simulate({}, [](World& world) { repair_without_one(world, /*replicas=*/3, /*partitions=*/8); });
}

}  // namespace
}  // namespace octet::store::grader
