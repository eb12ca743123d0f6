#include <algorithm>

#include "graders/stage4-raft/challenges/log_scenarios.h"

namespace octet::raft::grader {
namespace {

/// The network fails for so short a time that nobody needs a new leader.
void lose_messages(World& world, CheckedLogCluster& cluster, bool only_replies) {
  const NodeId leader = cluster.wait_for_committing_leader();
  const Term term = cluster.status(leader).term;
  world.drop([=](const Envelope& sent) { return !only_replies || sent.to == leader; });
  cluster.propose(leader);
  const std::string last = cluster.propose(leader);
  world.run_for(30ms).heal().run_for(cluster.heartbeats(10));
  const Status now = cluster.status(leader);
  if (now.role != Role::leader || now.term != term) return;
  EXPECT_TRUE(cluster.is_committed(last))
      << name(leader) << " still leads, but has not committed " << in_quotes(last)
      << ", whose first messages were lost (L4)";
}

/// No group is a majority, and each message arrives twice.
void split_into_pairs(World& world, CheckedLogCluster& cluster) {
  const NodeId leader = cluster.wait_for_committing_leader();
  const std::vector<NodeId> rest = cluster.others({leader});
  cluster.connect({{leader, rest[0]}, {rest[1], rest[2]}});
  world.duplicate(every_message);
  cluster.propose(leader);
  world.run_for(10 * cluster.election_timeout()).heal();
  cluster.expect_agreement();
}

/// Only the leader knows that its last command is committed.
void commit_and_isolate(World& world, CheckedLogCluster& cluster, NodeId leader) {
  const std::string command = cluster.propose(leader);
  world.run_until([&] { return cluster.is_committed(command); }, cluster.heartbeats(10));
  world.isolate(leader);
}

/// The leader fails, in five servers together with the `second` of the others.
void replace_the_leader(World& world, CheckedLogCluster& cluster, std::size_t second) {
  for (int round = 0; round < 3; ++round) {
    const NodeId leader = cluster.wait_for_committing_leader();
    std::vector<NodeId> failed = {leader};
    if (cluster.servers().size() == 5) failed.push_back(cluster.others({leader})[second]);
    commit_and_isolate(world, cluster, leader);
    cluster.propose_many(leader, 3);
    for (const NodeId id : failed) {
      world.isolate(id);
      if (round == 1) world.crash(id);
      if (round == 2) world.pause(id);
    }
    cluster.expect_to_catch_up(cluster.others(failed));
    cluster.expect_progress(cluster.others(failed));
    cluster.connect_all();
    for (const NodeId id : failed) world.restart(id);
    cluster.expect_to_catch_up(cluster.servers());
  }
}

/// A server misses many commands. Then it returns, and is the first to miss the leader.
void leave_a_straggler(World& world, CheckedLogCluster& cluster, std::size_t which,
                       bool leader_stays) {
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId straggler = cluster.others({leader})[which];
  world.isolate(straggler);
  cluster.propose_many(leader, 30, 40);
  if (leader_stays) world.pause(straggler);
  cluster.expect_progress(cluster.others({straggler}));
  const std::vector<NodeId> rest = leader_stays ? cluster.servers() : cluster.others({leader});
  cluster.connect({rest});
  if (!leader_stays) {
    world.skew_clock(straggler, 1'500'000).run_for(2 * cluster.election_timeout());
    world.skew_clock(straggler, 0);
  }
  cluster.expect_to_catch_up(rest);
  cluster.expect_progress(rest);
}

/// A leader's commands reach one follower, and are overwritten. Much later that server leads again,
/// and reaches one other follower. Then the first follower's replies arrive.
void repeat_old_replies(World& world, CheckedLogCluster& cluster) {
  const NodeId leader = cluster.wait_for_committing_leader();
  const std::vector<NodeId> rest = cluster.others({leader});
  const Duration late = 6s;
  const Duration again = world.now() + late;
  cluster.connect({{leader, rest[0]}});
  world.duplicate(sent_to(leader), late);
  cluster.propose_many(leader, 8);
  world.run_for(60ms).heal();
  cluster.connect({cluster.others({leader, rest[0]})});
  cluster.expect_progress(cluster.others({leader, rest[0]}));
  world.skew_clock(leader, 1'500'000);
  for (NodeId other = cluster.wait_for_leader(cluster.others({leader, rest[0]}));
       other != leader;) {
    if (world.now() > again) return;  // no rule says who leads
    cluster.connect({cluster.others({other})});
    other = cluster.wait_for_leader(cluster.others({other}));
  }
  world.skew_clock(leader, 0).drop([&](const Envelope& sent) { return sent.from == rest[0]; });
  cluster.connect({{leader, rest[1]}});
  cluster.propose_many(leader, 3);
  world.run_for(15ms).heal_one_way(rest[0], leader);
  world.run_for(std::max(again - world.now(), Duration()) + 100ms).heal();
  cluster.expect_agreement();
}

enum class Crash : std::uint8_t { before_writes, between_writes, after_all };

/// From now on, a server crashes in the step number `chosen` that writes enough for such a crash.
void plan_a_crash(World& world, CheckedLogCluster& cluster, Crash how, int chosen) {
  cluster.after_step = [&world, how, chosen](const AnyStep& step) mutable {
    std::vector<std::size_t> writes;
    for (std::size_t i = 0; i < step.effects.size(); ++i) {
      if (is_write(step.effects[i])) writes.push_back(i);
    }
    if (writes.size() < (how == Crash::between_writes ? 2U : 1U) || chosen-- != 0) return;
    const std::size_t done = how == Crash::before_writes ? writes.front() : writes.back();
    world.crash_after_effects(step.id, how == Crash::after_all ? step.effects.size() : done);
    world.at(world.now() + 25ms, [&world, id = step.id] { world.restart(id); });
  };
}

/// One of three servers has missed the last commands, and the leader is gone. The others elect a
/// new one and get a command, and one of them crashes on the way. A single server only gets the
/// command.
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
  world.run_for(25ms).heal();
  cluster.expect_agreement();
}

}  // namespace

void expect_lost_messages_to_be_repeated(MakeLog make) {
  for (const bool only_replies : {false, true}) {
    simulate({.options = limited},
             [=](World& world) { lose_messages(world, *make(world, 3, {}), only_replies); });
  }
}

void expect_leaders_to_be_replaced(MakeLog make) {
  for (const std::size_t size : {4U, 5U}) {
    simulate({.options = limited},
             [=](World& world) { split_into_pairs(world, *make(world, size, {})); });
  }
  const std::pair<std::size_t, std::size_t> cases[] = {{3, 0}, {4, 0}, {5, 0}, {5, 3}};
  for (const auto& each : cases) {
    simulate({.options = limited}, [=](World& world) {
      replace_the_leader(world, *make(world, each.first, {}), each.second);
    });
  }
}

void expect_stragglers_to_catch_up(MakeLog make) {
  for (const std::size_t which : {0U, 1U}) {
    for (const bool leader_stays : {true, false}) {
      simulate({.options = limited}, [=](World& world) {
        leave_a_straggler(world, *make(world, 3, {.servers = {}, .max_bytes = 200}), which,
                          leader_stays);
      });
    }
  }
}

void expect_old_replies_to_count_for_nothing(MakeLog make) {
  simulate({.options = limited, .runs = 8},
           [=](World& world) { repeat_old_replies(world, *make(world, 5, {})); });
}

void expect_to_survive_a_crash_in_each_step(MakeLog make) {
  const auto run_scenario = [=](std::size_t size, Crash how, int steps, std::uint64_t runs) {
    for (int chosen = 0; chosen < steps; ++chosen) {
      simulate({.options = limited, .runs = runs}, [=](World& world) {
        crash_during_failover(world, *make(world, size, {}), how, chosen);
      });
    }
  };
  run_scenario(1, Crash::before_writes, 1, 1);
  run_scenario(3, Crash::before_writes, 8, 3);
  run_scenario(3, Crash::after_all, 8, 3);
  run_scenario(3, Crash::between_writes, 2,
               30);  // luck decides whether the disk keeps the first write
}

}  // namespace octet::raft::grader
