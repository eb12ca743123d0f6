#include "graders/stage4-raft/any-log/retransmission.h"
#include "graders/stage4-raft/challenges/log_scenarios.h"

namespace octet::raft::grader {
namespace {

/// Splits the cluster into minorities and duplicates every message, which must not produce a
/// quorum.
void split_into_pairs(World& world, CheckedLogCluster& cluster) {
  const NodeId leader = cluster.wait_for_committing_leader();
  const std::vector<NodeId> rest = cluster.others({leader});

  cluster.connect({{leader, rest[0]}, {rest[1], rest[2]}});
  world.duplicate(every_message);
  cluster.propose(leader);
  world.run_for(10 * cluster.election_timeout());
  world.heal();
  cluster.expect_agreement();
}

/// Isolates the leader right after a commit, before any follower learns the new commit index.
void commit_and_isolate(World& world, CheckedLogCluster& cluster, NodeId leader) {
  const std::string command = cluster.propose(leader);
  world.run_until([&] { return cluster.is_committed(command); }, cluster.heartbeats(10));
  world.isolate(leader);
}

/// Checks that a newer log beats a longer one:
/// 1. The leader is isolated and accepts three commands.
/// 2. A successor commits one command and is isolated in turn.
/// 3. The third server joins the old leader, and together they must preserve that command.
void overrule_a_longer_log(World& world, CheckedLogCluster& cluster) {
  const NodeId old = cluster.wait_for_stable_leader();

  world.isolate(old);
  cluster.propose_many(old, 3);
  const NodeId next = cluster.wait_for_leader(cluster.others({old}));
  commit_and_isolate(world, cluster, next);

  cluster.connect({cluster.others({next})});
  cluster.expect_to_catch_up(cluster.others({next}));
  cluster.expect_progress(cluster.others({next}));
}

enum class Crash : std::uint8_t { before_writes, between_writes, after_all };

/// Arranges for one crash, followed by a restart 25 ms later. Among the steps that have enough disk
/// writes for this kind of crash, we skip the first `chosen` and crash the server that takes the
/// next one.
void plan_a_crash(World& world, CheckedLogCluster& cluster, Crash how, int chosen) {
  cluster.after_step = [&world, how, chosen](const AnyStep& step) mutable {
    std::vector<std::size_t> writes;
    for (std::size_t i = 0; i < step.effects.size(); ++i) {
      if (is_write(step.effects[i])) writes.push_back(i);
    }

    const std::size_t min_writes = how == Crash::between_writes ? 2 : 1;
    if (writes.size() < min_writes || chosen-- != 0) return;

    const std::size_t done = how == Crash::before_writes ? writes.front() : writes.back();
    world.crash_after_effects(step.id, how == Crash::after_all ? step.effects.size() : done);
    world.at(world.now() + 25ms, [&world, id = step.id] { world.restart(id); });
  };
}

/// Injects one crash into a failover (a single-server cluster skips step 1):
/// 1. One follower misses the last commands, and the leader is isolated.
/// 2. The remaining servers elect a leader and receive a command, with one crashing along the way.
/// 3. After healing, all servers must agree.
void crash_during_failover(World& world, CheckedLogCluster& cluster, Crash how, int chosen) {
  const NodeId leader = cluster.wait_for_leader();
  std::vector<NodeId> rest = {leader};
  world.run_for(50ms);

  if (cluster.servers().size() > 1) {
    rest = cluster.others({leader});
    world.cut_one_way(leader, rest[world.seed() % 2]);
    cluster.propose(leader);
    commit_and_isolate(world, cluster, leader);
  }

  plan_a_crash(world, cluster, how, chosen);
  const NodeId next = cluster.wait_for_leader(rest);
  world.run_for(25ms);
  cluster.propose(next);
  world.run_for(50ms);

  cluster.after_step = {};
  world.run_for(25ms);
  world.heal();
  cluster.expect_agreement();
}

}  // namespace

void expect_lost_messages_to_be_repeated(MakeLog make) {
  simulate({.options = limited}, [=](World& world) {
    const auto cluster = make(world, /*size=*/3, /*config=*/{});
    expect_retransmission(world, *cluster, cluster->heartbeats(10));
  });
}

void expect_a_minority_to_commit_nothing(MakeLog make) {
  for (const std::size_t size : {4U, 5U}) {
    simulate({.options = limited},
             [=](World& world) { split_into_pairs(world, *make(world, size, /*config=*/{})); });
  }
}

void expect_leaders_to_be_replaced(MakeLog make) {
  simulate({.options = limited, .runs = 10}, [=](World& world) {
    overrule_a_longer_log(world, *make(world, /*size=*/3, /*config=*/{}));
  });
}

void expect_to_survive_a_crash_in_each_step(MakeLog make) {
  const auto run_scenario = [=](std::size_t size, Crash how, int steps, std::uint64_t runs) {
    for (int chosen = 0; chosen < steps; ++chosen) {
      simulate({.options = limited, .runs = runs}, [=](World& world) {
        crash_during_failover(world, *make(world, size, /*config=*/{}), how, chosen);
      });
    }
  };

  run_scenario(/*size=*/1, Crash::before_writes, /*steps=*/1, /*runs=*/1);
  run_scenario(/*size=*/3, Crash::before_writes, /*steps=*/8, /*runs=*/3);
  run_scenario(/*size=*/3, Crash::after_all, /*steps=*/8, /*runs=*/3);
  // We need many runs here, because the seed decides whether the first write survives.
  run_scenario(/*size=*/3, Crash::between_writes, /*steps=*/2, /*runs=*/30);
}

}  // namespace octet::raft::grader
