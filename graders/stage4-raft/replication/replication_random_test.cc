#include <cstdint>

#include "graders/stage4-raft/cluster.h"
#include "runtime/random.h"

/// Replication under random faults (§5).
namespace octet::raft::trial {
namespace {

constexpr Duration trouble = 15s;

/// Keeps proposing at random servers, whether they lead or not.
void keep_proposing(World& world, Cluster& cluster) {
  Random random(world.seed(), "proposals");
  for (Duration at{}; at < trouble; at += 100ms) {
    const NodeId server = cluster.servers()[random.below(cluster.servers().size())];
    const std::uint64_t count = 1 + random.below(4);
    world.at(at, [&cluster, server, count] { cluster.propose_many(server, count); });
  }
}

GRADED_TEST(Replication, WhateverIsBroken, 1,
            "Figure 3 holds despite message loss, partitions and pauses, and all logs "
            "become equal afterwards (4a.1, 4b.1 to 4b.6)") {
  const sim::WorldOptions options = {
      .network = {.loss = 50'000, .duplication = 50'000, .long_delay = 20'000, .longest_delay = 5s},
      .max_events = 500'000};
  std::size_t committed = 0;
  std::size_t leaders = 0;
  for (const std::size_t size : {3U, 5U, 7U}) {
    const sim::Storm storm{.nodes = servers_of_size(size),
                           .end = trouble,
                           .longest = 3s,
                           .pauses = 4,
                           .cuts = 6,
                           .partitions = 5};
    simulate({.options = options, .storm = storm, .runs = 6}, [&](World& world) {
      Cluster cluster(world, size, with_max_bytes(60));
      keep_proposing(world, cluster);
      world.run_for(trouble);
      committed += cluster.figure3().committed().size();
      leaders += cluster.figure3().leaders().size();
      cluster.expect_agreement();
    });
  }
  EXPECT_GT(committed, 18 * 10U) << "too few commands were committed for this test to prove much";
  EXPECT_GT(leaders, 18 * 2U) << "too few leaders were elected for this test to prove much";
}

}  // namespace
}  // namespace octet::raft::trial
