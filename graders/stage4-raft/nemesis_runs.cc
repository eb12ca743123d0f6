#include "graders/stage4-raft/nemesis_runs.h"

#include "graders/stage4-raft/any-log/nemesis.h"
#include "graders/stage4-raft/reads.h"

namespace octet::raft::grader {
namespace {

/// Returns the number of leaders.
std::size_t run_once(World& world, const NemesisRuns& nemesis) {
  Random random(world.seed(), "nemesis");
  const Config config = randomized(nemesis.config, random);
  CheckedCluster cluster(world, one_of(random, cluster_sizes), config);
  Reader reader(world, cluster);
  const auto extra_input = [&](NodeId at) {
    if (config.reads != Reads::log) reader.read(at);
    if (!nemesis.transfers || random.below(5) > 0) return;
    world.input(at, Input(Transfer{one_of(random, cluster.servers())}));
  };
  run_nemesis(world, cluster, random,
              {nemesis.crashes, config.max_drift_ppm, extra_input, nemesis.proposals});
  if (config.reads != Reads::log) reader.expect_read(cluster.servers());
  return cluster.figure3().leaders().size();
}

}  // namespace

void simulate_with_nemesis(const NemesisRuns& nemesis) {
  std::size_t leaders = 0;
  simulate({.options = limited, .runs = nemesis.runs},
           [&](World& world) { leaders += run_once(world, nemesis); });
  EXPECT_GT(leaders, 2 * nemesis.runs)
      << "too few leaders were elected for this test to prove much";
}

}  // namespace octet::raft::grader
