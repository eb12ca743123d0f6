#include "graders/stage4-raft/store/kv_load.h"

/// The store under random faults.
namespace octet::kv::grader {
namespace {

/// Random faults would crash more servers at once than a log without disks survives.
void restart_when_safe(World& world, KvCluster& cluster) {
  Duration at{};
  for (const NodeId id : cluster.servers()) {
    world.at(at += 1'900ms, [&world, &cluster, id] {
      if (cluster.may_crash(id)) world.crash(id).restart(id);
    });
  }
}

GRADED_TEST(Store, RandomFaults, 1,
            "results are linearizable despite crashes, partitions and message loss, and "
            "calls are done afterwards (4d.1 to 4d.6)") {
  for (const std::size_t size : {3U, 5U}) {
    const sim::RandomFaults schedule{.nodes = servers_of_size(size),
                                     .end = 10s,
                                     .longest = 2s,
                                     .crashes = ScopedAlgorithm::has_disks() ? 4 : 0,
                                     .handler_crashes = ScopedAlgorithm::has_disks() ? 4 : 0,
                                     .pauses = 3,
                                     .cuts = 4,
                                     .partitions = 3,
                                     .slow_disks = 2};
    std::size_t done = 0;
    simulate({.options = unreliable, .faults = schedule, .runs = 8}, [&](World& world) {
      KvCluster cluster(world, size, 4, {}, 3s);
      schedule_calls(world, cluster, 50ms, 10s);
      for (const Duration at : {3s, 6s}) {
        world.at(at, [&] { cluster.restart(cluster.clients().front()); });
      }
      if (!ScopedAlgorithm::has_disks()) restart_when_safe(world, cluster);
      world.run_for(14s);
      done += cluster.done_count();
      cluster.expect_agreement();
    });
    EXPECT_GT(done, 8 * 50U) << "too few calls were done for this test to prove much";
  }
}

}  // namespace
}  // namespace octet::kv::grader
