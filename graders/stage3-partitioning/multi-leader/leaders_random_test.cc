#include <memory>

#include "graders/stage3-partitioning/multi-leader/leaders_group.h"

/// Several leaders during random faults.
namespace octet::multi_leader::grader {
namespace {

/// As `unreliable`, with more messages lost.
const sim::WorldOptions faulty_world = {.network = {.loss = 5_percent,
                                                    .duplication = 10_percent,
                                                    .long_delay = 2_percent,
                                                    .max_delay = 3s},
                                        .max_events = 500'000};

/// Some leader writes once per `every`.
void keep_writing(World& world, Group& group, Duration every, Duration until) {
  auto random = std::make_shared<grading::Random>(world.seed(), "writes");
  for (Duration at = every; at < until; at += every) {
    world.at(at, [&group, random] {
      const NodeId id = group[random->below(group.size())];
      const std::string name = "k" + std::to_string(random->below(4));
      if (random->below(3) == 0) return group.add(id, name);
      group.set(id, name);
    });
  }
}

GRADED_TEST(MultiLeader, RandomFaults, 1,
            "after crashes, partitions and message loss, all leaders converge, and each write has "
            "taken effect once (3d.1 to 3d.5)") {
  for (const std::size_t size : {4U, 7U}) {
    for (const bool causal : {false, true}) {
      const sim::RandomFaults schedule{.nodes = mesh(size).leaders,
                                       .end = 8s,
                                       .longest = 2s,
                                       .crashes = 4,
                                       .handler_crashes = 4,
                                       .cuts = 4,
                                       .partitions = 2,
                                       .drifts = 2,
                                       .jumps = 2,
                                       .slow_disks = 2};
      simulate({.options = faulty_world, .faults = schedule, .runs = 2}, [&](World& world) {
        Group group(world, random_graph(size, world.seed()), {.causal = causal});
        keep_writing(world, group, 60ms, 7s);
        world.run_for(8s);
        group.set(group[0], "last");
        EXPECT_TRUE(group.expect_agreement(20s).values.contains("last"));
      });
    }
  }
}

}  // namespace
}  // namespace octet::multi_leader::grader
