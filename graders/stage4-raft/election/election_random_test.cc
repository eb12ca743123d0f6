#include "graders/stage4-raft/nemesis_runs.h"

/// Elections under random faults (§5.2).
namespace octet::raft::grader {
namespace {

GRADED_TEST(Election, PartitionsAndPauses, 2,
            "at most one server leads in a term, despite partitions, one-way cuts and pauses (4a.1 "
            "to 4a.4, 4a.6)") {
  const sim::WorldOptions options = {
      .network = {.duplication = 10_percent, .long_delay = 2_percent, .max_delay = 3s},
      .max_events = 500'000};
  for (const std::size_t size : {3U, 5U, 7U}) {
    const sim::RandomFaults schedule{.nodes = servers_of_size(size),
                                     .end = 20s,
                                     .longest = 4s,
                                     .pauses = 6,
                                     .cuts = 10,
                                     .partitions = 6,
                                     .drifts = 2};
    simulate({.options = options, .faults = schedule, .runs = 6}, [&](World& world) {
      CheckedCluster cluster(world, size);
      world.run_for(25s);
      cluster.wait_for_stable_leader();
    });
  }
}

GRADED_TEST(Election, StepInvariants, 2,
            "each step of a server follows the rules of elections, with any late messages "
            "(4a.1 to 4a.7)") {
  simulate_with_nemesis({.crashes = false, .proposals = false, .runs = 120});
}

}  // namespace
}  // namespace octet::raft::grader
