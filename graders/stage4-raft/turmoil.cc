#include "graders/stage4-raft/turmoil.h"

#include "graders/stage4-raft/any-log/shaking.h"
#include "graders/stage4-raft/reads.h"

namespace octet::raft::trial {
namespace {

/// Returns the number of leaders.
std::size_t play_turmoil(World& world, const Turmoil& turmoil) {
  Random random(world.seed(), "turmoil");
  const Config config = drawn(turmoil.config, random);
  WatchedCluster cluster(world, one_of(random, turmoil_sizes), config);
  Reader reader(world, cluster);
  const auto ask = [&](NodeId at) {
    if (config.reads != Reads::log) reader.read(at);
    if (!turmoil.transfers || random.below(5) > 0) return;
    world.input(at, Input(Transfer{one_of(random, cluster.servers())}));
  };
  shake(world, cluster, random, {turmoil.crashes, config.max_drift_ppm, ask});
  if (config.reads != Reads::log) reader.expect_read(cluster.servers());
  return cluster.figure3().leaders().size();
}

}  // namespace

void simulate_turmoil(const Turmoil& turmoil) {
  std::size_t leaders = 0;
  simulate({.options = limited, .runs = turmoil.runs},
           [&](World& world) { leaders += play_turmoil(world, turmoil); });
  EXPECT_GT(leaders, 2 * turmoil.runs)
      << "too few leaders were elected for this test to prove much";
}

}  // namespace octet::raft::trial
