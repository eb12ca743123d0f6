#include "graders/stage4-raft/reads/reads.h"
#include "graders/stage4-raft/transfer/transfers.h"
#include "runtime/random.h"

/// Leadership transfers under random faults.
namespace octet::raft::trial {
namespace {

constexpr Duration trouble = 8s;

sim::Storm storm_over(std::size_t size) {
  return {.nodes = servers_of_size(size),
          .end = trouble,
          .longest = 2s,
          .crashes = 3,
          .torn_handlers = 3,
          .pauses = 2,
          .cuts = 3,
          .partitions = 2,
          .drifts = 2,
          .jumps = 2};
}

/// Asks every server that leads for a transfer to a random server, every 170 ms.
void keep_moving(World& world, Cluster& cluster) {
  Random random(world.seed(), "targets");
  for (Duration at{}; at < trouble; at += 170ms) {
    const NodeId to = cluster.servers()[random.below(cluster.servers().size())];
    world.at(at, [&world, &cluster, to] {
      for (const NodeId leader : cluster.leaders()) transfer(world, leader, to);
    });
  }
}

GRADED_TEST(Transfer, WhateverIsBroken, 1,
            "with frequent transfers, all rules for logs and reads hold despite faults "
            "(4g.1 to 4g.4)") {
  const sim::WorldOptions options = {.network = {.loss = 20'000,
                                                 .duplication = 100'000,
                                                 .long_delay = 20'000,
                                                 .longest_delay = 1s},
                                     .max_events = 500'000};
  std::size_t leaders = 0;
  std::size_t answered = 0;
  for (const Reads reads : both_ways) {
    for (const bool pre_vote : {false, true}) {
      for (const std::size_t size : {3U, 5U}) {
        simulate({.options = options, .storm = storm_over(size), .runs = 3}, [&](World& world) {
          Config config = that_reads(reads, 100'000);
          config.pre_vote = pre_vote;
          Cluster cluster(world, size, config);
          Reader reader(world, cluster);
          cluster.keep_proposing(50ms, trouble);
          reader.keep_reading(10ms, trouble);
          keep_moving(world, cluster);
          world.run_for(trouble + 1s);
          leaders += cluster.figure3().leaders().size();
          for (const NodeId id : cluster.servers()) answered += reader.answered(id);
          reader.expect_read(cluster.servers());
        });
      }
    }
  }
  EXPECT_GT(leaders, 24 * 12U) << "too few transfers succeeded";
  EXPECT_GT(answered, 24 * 10U) << "too few reads were answered for this test to prove much";
}

}  // namespace
}  // namespace octet::raft::trial
