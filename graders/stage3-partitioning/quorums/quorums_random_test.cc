#include "graders/stage3-partitioning/quorums/store_load.h"

/// Requests during random faults.
namespace octet::store::grader {
namespace {

const sim::WorldOptions faulty_world{.network = {.loss = 3_percent,
                                                 .duplication = 3_percent,
                                                 .long_delay = 0.5_percent,
                                                 .max_delay = 3s},
                                     .max_events = 1'000'000};

void run_under_random_faults(const Setup& setup, std::uint64_t runs) {
  const sim::RandomFaults schedule{.nodes = nodes_of_size(5),
                                   .begin = 500ms,
                                   .end = 6s,
                                   .longest = 1500ms,
                                   .crashes = 4,
                                   .handler_crashes = 4,
                                   .cuts = 4,
                                   .partitions = 3,
                                   .slow_disks = 2};
  std::size_t done = 0;
  simulate({.options = faulty_world, .faults = schedule, .runs = runs}, [&](World& world) {
    StoreCluster store(world, setup);
    schedule_requests(store, 30ms, 6s);
    world.run_for(7s);
    store.wait_for_all();
    done += store.success_count();
    if (!setup.sloppy) expect_no_lost_writes(store);
  });
  EXPECT_GT(done, runs * 40U) << "too few requests succeeded under these random faults for the "
                                 "test to mean anything (3e.6)";
}

/// Each request reaches as many nodes as it needs, or one too few.
void run_under_partitions(World& world, bool sloppy) {
  PartitionedStore store(world, random_setup(world, sloppy));
  for (int round = 0; round < 30; ++round) {
    const std::string& key = workload_keys[store.below(2)];
    const bool reads = store.below(2) == 0;
    const std::size_t needed = reads ? store.config().reads : store.config().writes;
    const bool is_enough = store.below(4) > 0 || (sloppy && needed == 1);
    const NodeId node = store.next_component(key, is_enough ? needed : needed - 1, sloppy);
    const std::size_t request = reads ? store.get(node, key) : store.random_write(node, key);
    if (!is_enough) store.expect_failure(request);
    // Otherwise a fallback may have taken the place of an owner that can be reached.
    const std::size_t owners = store.reachable_owners(key).size();
    if (is_enough && (owners == 0 || owners == needed)) store.expect_success(request);
    store.wait(request);
  }
}

GRADED_TEST(Quorums, StrictRandomFaults, 1,
            "with strict quorums reads show what was Stored and not replaced, despite crashes and "
            "message loss (3e.1 to 3e.4)") {
  simulate({.runs = 30}, run_under_partitions, false);
  run_under_random_faults({.nodes = 5, .partitions = 3, .copies = 3}, 4);
  run_under_random_faults({.nodes = 5, .copies = 5, .reads = 3, .writes = 3}, 2);
}

GRADED_TEST(Quorums, SloppyRandomFaults, 1,
            "with sloppy quorums reads show only written values, and no value beside one that "
            "replaced it (3e.2, 3e.4)") {
  simulate({.runs = 30}, run_under_partitions, true);
  run_under_random_faults({.nodes = 5, .partitions = 3, .copies = 3, .sloppy = true}, 4);
}

}  // namespace
}  // namespace octet::store::grader
