
#include "graders/stage3-partitioning/quorums/store_load.h"
#include "graders/stage3-partitioning/repair/repairs.h"
#include "runtime/describe.h"

/// Repair after random faults.
namespace octet::store::grader {
namespace {

const sim::WorldOptions faulty_world{.network = {.loss = 3_percent,
                                                 .duplication = 5_percent,
                                                 .long_delay = 2_percent,
                                                 .max_delay = 5s},
                                     .max_events = 1'000'000};

const sim::RandomFaults schedule{.nodes = nodes_of_size(5),
                                 .begin = 500ms,
                                 .end = 6s,
                                 .longest = 3s,
                                 .crashes = 5,
                                 .handler_crashes = 5,
                                 .cuts = 4,
                                 .partitions = 3,
                                 .slow_disks = 2};

/// Checks one copy of each key, since all copies are equal.
void expect_nothing_lost(const StoreCluster& store) {
  for (const std::string& key : workload_keys) {
    const Values values = local_values(store, store.owners(key).front(), key);
    const Description violation = store.checker().check_final_values(key, values);
    if (!violation.empty())
      fail(describe("after all repairs a copy is wrong: {} (3f.4)", violation));
  }
}

void repair_after_random_faults(const Setup& setup) {
  constexpr std::uint64_t runs = 4;
  std::size_t done = 0;
  simulate({.options = faulty_world, .faults = schedule, .runs = runs}, [&](World& world) {
    StoreCluster store(world, setup);
    schedule_requests(store, 40ms, 6s);
    world.run_for(7s);
    store.wait_for_all();
    done += store.success_count();
    wait_for_handoff(store);
    wait_until_equal(store);
    world.run_for(5s);  // messages from the time of faults that are still delayed
    wait_until_equal(store);
    expect_nothing_lost(store);
  });
  EXPECT_GT(done, runs * 30U) << "too few requests succeeded for the test to mean anything (3e.6)";
}

/// One of four nodes stays down. Each of the others misses a third of the writes, and keeps hints
/// for many slots. Clients go on reading a key of the node that is down.
void repair_without_one(World& world, std::uint32_t copies, std::uint32_t partitions) {
  StoreCluster store(world, {.nodes = 4,
                             .partitions = partitions,
                             .copies = copies,
                             .reads = 1,
                             .writes = copies == 1 ? 1U : 2U,
                             .sloppy = true});
  const std::vector<NodeId> up = first_of(store.nodes(), 3);
  world.crash(store.nodes().back());
  const std::size_t each = 2 * partitions;
  for (std::size_t away = 0; away < 3; ++away) {
    world.heal().isolate(up[away]);
    for (std::size_t i = 0; i < each; ++i) {
      store.put(up[(away + 1) % 3], std::to_string(store.requests()), "v");
    }
    for (std::size_t i = 0; i < each; ++i) store.expect_stored(away * each + i);
  }
  std::string unwritten;
  while (store.owners(unwritten).front() != store.nodes().back()) unwritten += '+';
  for (Duration at = 0ms; copies == 1 && at < store.repair_bound(); at += 80ms) {
    for (const NodeId node : up)
      world.at(world.now() + at, [&, node] { store.get(node, unwritten); });
  }
  // Partners that are chosen at random may be unlucky in one partition.
  world.heal().run_for((copies == 1 ? 1 : 3) * store.repair_bound());
  for (const NodeId node : up) {
    View view = store.view(node);
    for (std::size_t put = 0; put < 3 * each; ++put) {
      const std::string key = std::to_string(put);
      for (const Slot slot : slots_of(store.map(), key)) {
        if (owner_of(store.map(), slot) != node || view.slots[slot][key] == Values{"v"}) continue;
        fail(describe("{} must get key {} although another node is down, but lacks it (3f.2, 3f.4)",
                      name(node), in_quotes(key)));
      }
    }
  }
}

GRADED_TEST(
    AntiEntropy, RandomFaults, 1,
    "after random faults, copies become equal and hold all that was Stored and not replaced "
    "(3f.1 to 3f.4)") {
  for (const bool sloppy : {false, true}) {
    repair_after_random_faults({.nodes = 5, .partitions = 5, .copies = 3, .sloppy = sloppy});
  }
  simulate({}, repair_without_one, 1U, 100U);
  simulate({}, repair_without_one, 3U, 8U);
}

}  // namespace
}  // namespace octet::store::grader
