#include "graders/harness/random.h"
#include "graders/stage4-raft/any-log/nemesis.h"
#include "graders/stage4-raft/challenges/log_scenarios.h"

namespace octet::raft::grader {
namespace {

/// Runs until the group has a leader, or stops in the middle of its election.
void elect_or_interrupt(World& world, CheckedLogCluster& cluster, const std::vector<NodeId>& group,
                        Random& random) {
  const std::size_t terms = cluster.terms();
  const Duration timeout = 6 * cluster.election_timeout();
  if (random.below(4) == 0) {
    for (auto changes = 1 + random.below(5); changes > 0 && cluster.terms() == terms; --changes) {
      wait_for_a_change(world, cluster, 2 * cluster.election_timeout());
    }
  } else {
    const auto status = [&](NodeId id) { return cluster.status(id); };
    world.run_until([&] { return latest_leader(world, group, status).has_value(); }, timeout);
  }
  world.run_for(one_of<Duration>(random, {0ms, 0ms, 5ms, 12ms, 40ms}));
}

/// Each command reaches other servers of the group.
void propose_to_some(World& world, CheckedLogCluster& cluster, const std::vector<NodeId>& group,
                     Random& random) {
  for (auto commands = random.below(4); commands > 0; --commands) {
    cluster.connect({group});
    for (const NodeId leader : cluster.leaders()) {
      for (const NodeId id : group) {
        if (random.below(2) == 0) world.cut_one_way(leader, id);
      }
      cluster.propose(leader);
    }
    world.run_for(one_of<Duration>(random, {12ms, 25ms}));
  }
}

void rotate_majorities(World& world, CheckedLogCluster& cluster, Random& random) {
  inject_network_faults(world, cluster.election_timeout(), random);
  for (int round = 0; round < 12; ++round) {
    const NodeId left_out =
        one_of(random, cluster.leaders().empty() || random.below(4) == 0 ? cluster.servers()
                                                                         : cluster.leaders());
    std::vector<NodeId> group = cluster.others({left_out});
    while (group.size() > cluster.majority()) group = without(group, {one_of(random, group)});
    cluster.connect({group});
    elect_or_interrupt(world, cluster, group, random);
    propose_to_some(world, cluster, group, random);
    const NodeId victim = one_of(random, cluster.servers());
    if (random.below(3) > 0 || !cluster.may_crash(victim)) continue;
    world.run_for(0ms).crash(victim).restart(victim);
    if (cluster.has_disks() || random.below(4) == 0) continue;
    cluster.connect_all();
    world.run_until([&] { return !cluster.status(victim).is_recovering; }, 2s);
  }
  world.heal();
  cluster.expect_agreement();
}

/// Runs a scenario with clusters of many sizes and configurations.
void run_randomized(MakeLog make, std::uint64_t runs, const std::vector<std::size_t>& sizes,
                    void (*run_scenario)(World&, CheckedLogCluster&, Random&)) {
  std::size_t terms = 0;
  simulate({.options = limited, .runs = runs}, [&](World& world) {
    Random random(world.seed(), "nemesis");
    const consensus::Config config = randomized(consensus::Config(), random);
    const auto cluster = make(world, one_of(random, sizes), config);
    run_scenario(world, *cluster, random);
    terms += cluster->terms();
  });
  EXPECT_GT(terms, 2 * runs) << "too few leaders were elected for this test to prove much";
}

}  // namespace

void expect_to_survive_rotating_majorities(MakeLog make) {
  run_randomized(make, 120, {3, 3, 5}, rotate_majorities);
}

void expect_to_survive_the_nemesis(MakeLog make) {
  run_randomized(make, 25, cluster_sizes,
                 [](World& world, CheckedLogCluster& cluster, Random& random) {
                   run_nemesis(world, cluster, random);
                 });
}

}  // namespace octet::raft::grader
