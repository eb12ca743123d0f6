#include <fmt/format.h>

#include <memory>

#include "graders/stage3-partitioning/rebalancing/shard_cluster.h"

/// Slots move during random faults.
namespace octet::rebalancing::grader {
namespace {

using grading::Random;

/// An operator that makes random maps, and clients with random requests.
class RandomWorkload {
 public:
  RandomWorkload(World& world, ShardCluster& cluster)
      : cluster_(cluster), map_(cluster.initial_map()), random_(world.seed(), "unrest") {}

  const SlotMap& map() const { return map_; }

  /// Makes the next map. Some servers get it, and some get the one before.
  void make_map() {
    const SlotMap before = map_;
    map_.epoch = Epoch{number(map_.epoch) + 1};
    for (NodeId& owner : map_.owners) {
      if (random_.below(2) == 0) owner = any_server();
    }
    for (const NodeId id : cluster_.servers()) {
      const std::uint64_t hears = random_.below(4);
      if (hears < 2) cluster_.announce(map_, {id});
      if (hears == 2) cluster_.announce(before, {id});
    }
  }

  void call(std::uint64_t client) {
    const std::string key = fmt::format("key {}", random_.below(6));
    const std::string value = fmt::format("{},", ++values_);
    const std::uint64_t kind = random_.below(8);
    if (!cluster_.is_idle(client)) return;
    if (kind < 3) cluster_.call(client, Append{key, value});
    if (kind == 3) cluster_.call(client, Put{key, value});
    if (kind == 4) cluster_.call(client, Delete{key});
    if (kind > 4) cluster_.call(client, Get{key});
  }

 private:
  NodeId any_server() { return cluster_.servers()[random_.below(cluster_.servers().size())]; }

  ShardCluster& cluster_;
  SlotMap map_;
  Random random_;
  std::uint64_t values_ = 0;
};

GRADED_TEST(Shards, RandomFaults, 1,
            "while slots move, messages are lost and servers crash, clients get linearizable "
            "results (3b.1 to 3b.7)") {
  for (const std::size_t size : {2U, 4U, 7U}) {
    const sim::RandomFaults schedule{.nodes = ids_of_size(size),
                                     .end = 8s,
                                     .longest = 1500ms,
                                     .crashes = 4,
                                     .handler_crashes = 6,
                                     .pauses = 2,
                                     .cuts = 3,
                                     .partitions = 2,
                                     .slow_disks = 2};
    std::size_t done = 0;
    simulate({.options = unreliable, .faults = schedule, .runs = 4}, [&](World& world) {
      ShardCluster cluster(world, ids_of_size(size), assigned_to({21}, 5));
      const auto workload = std::make_shared<RandomWorkload>(world, cluster);
      for (Duration at = 300ms; at < 8s; at += 300ms) {
        world.at(at, [workload] { workload->make_map(); });
      }
      for (Duration at = 10ms; at < 8s; at += 50ms) {
        world.at(at, [workload, client = 1 + at / 50ms % 4] {
          workload->call(static_cast<std::uint64_t>(client));
        });
      }
      world.run_for(12s);
      done += cluster.done_count();
      cluster.announce_and_settle(workload->map());
      for (int i = 0; i < 6; ++i) cluster.execute(9, Append{fmt::format("key {}", i), "."});
    });
    EXPECT_GT(done, 4 * 20U) << "too few requests are done for this test to mean anything";
  }
}

}  // namespace
}  // namespace octet::rebalancing::grader
