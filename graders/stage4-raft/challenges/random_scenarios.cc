#include "graders/dsl/random.h"
#include "graders/stage4-raft/any-log/shaking.h"
#include "graders/stage4-raft/challenges/log_scenarios.h"

namespace octet::raft::trial {
namespace {

/// Runs until the group has a leader, or stops in the middle of its election.
void elect_or_interrupt(World& world, WatchedLog& cluster, const std::vector<NodeId>& group,
                        Random& random) {
  const std::size_t terms = cluster.terms();
  const Duration patience = 6 * cluster.election_timeout();
  if (random.below(4) == 0) {
    for (auto changes = 1 + random.below(5); changes > 0 && cluster.terms() == terms; --changes) {
      wait_for_a_change(world, cluster, 2 * cluster.election_timeout());
    }
  } else {
    const auto status = [&](NodeId id) { return cluster.status(id); };
    world.run_until([&] { return latest_leader(world, group, status).has_value(); }, patience);
  }
  world.run_for(one_of<Duration>(random, {0ms, 0ms, 5ms, 12ms, 40ms}));
}

/// Each command reaches other servers of the group.
void propose_to_some(World& world, WatchedLog& cluster, const std::vector<NodeId>& group,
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

void hand_over(World& world, WatchedLog& cluster, Random& random) {
  make_messages_late(world, cluster.election_timeout(), random);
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

/// Plays a scenario with clusters of many sizes and configurations.
void play_often(MakeLog make, std::uint64_t runs, const std::vector<std::size_t>& sizes,
                void (*play)(World&, WatchedLog&, Random&)) {
  std::size_t terms = 0;
  simulate({.options = limited, .runs = runs}, [&](World& world) {
    Random random(world.seed(), "turmoil");
    const consensus::Config config = drawn(consensus::Config(), random);
    const auto cluster = make(world, one_of(random, sizes), config);
    play(world, *cluster, random);
    terms += cluster->terms();
  });
  EXPECT_GT(terms, 2 * runs) << "too few leaders were elected for this test to prove much";
}

}  // namespace

void expect_to_survive_handovers(MakeLog make) {
  play_often(make, 120, {3, 3, 5}, hand_over);
}

void expect_to_survive_turmoil(MakeLog make) {
  play_often(make, 25, turmoil_sizes, [](World& world, WatchedLog& cluster, Random& random) {
    shake(world, cluster, random);
  });
}

}  // namespace octet::raft::trial
