#include "graders/stage4-raft/cluster.h"

/// Entries that only the leader has when it is deposed.
namespace octet::raft::grader {
namespace {

/// Isolates the other servers from all messages, so that they start elections and none wins. Their
/// messages still reach the leader, which accepts commands until it sees a later term. Throws
/// NotSteered for servers that ask before they start an election, because their terms do not grow.
void depose(World& world, Cluster& cluster, NodeId leader) {
  for (const NodeId id : cluster.others({leader})) {
    for (const NodeId from : cluster.others({id})) world.cut_one_way(from, id);
  }
  const Term term = cluster.view(leader).term;
  const Duration until = world.now() + 4 * cluster.config().election_timeout;
  while (cluster.view(leader).term == term) {
    if (world.now() > until) throw UnexpectedWinner();
    cluster.propose(leader);
    world.run_for(5ms);
  }
  world.heal();
}

GRADED_TEST(Persistence, ADeposedLeadersEntries, 1,
            "a deposed leader that leads again persists its old entries before it counts them "
            "(4c.2)") {
  const auto scenario = [](World& world) {
    Cluster cluster(world, 3);
    const NodeId leader = cluster.wait_for_committing_leader();
    depose(world, cluster, leader);
    const NodeId other = cluster.others({leader}).front();
    cluster.elect(leader, {other});
    const std::string command = cluster.propose(leader);
    cluster.wait_until_committed(command, {leader, other}, cluster.election_bound());
    world.crash(leader).restart(leader);
    cluster.connect_all();
    cluster.expect_agreement();
  };
  simulate({.options = limited, .runs = 3}, steered(scenario));
}

}  // namespace
}  // namespace octet::raft::grader
