#include "graders/harness/further_seeds.h"
#include "graders/stage4-raft/store/kv_nemesis.h"

/// Tests that calls complete whenever a majority of servers is connected (4d.6).
namespace octet::kv::grader {
namespace {

GRADED_TEST(Store, LeaderDiscovery, 1,
            "a client finds the leader, no matter which server leads and which one is down" +
                cite("4d.6")) {
  for (const std::size_t size : {3U, 4U, 5U}) {
    simulate({.options = limited}, [=](World& world) {
      KvCluster cluster(world, size, /*clients=*/2);
      world.run_for(1ms);  // let the servers' startup records become durable
      std::string written;

      for (const NodeId down : cluster.servers()) {
        world.crash(down);
        for (const NodeId client : cluster.clients()) {
          cluster.execute(client, Append{"x", "."});
          written += ".";
          cluster.expect_value(client, "x", written);
        }
        cluster.recover(down);
      }
    });
  }
}

GRADED_TEST(Store, LeaderFailover, 1,
            "calls complete after the leader has lost its majority, even if a follower still "
            "redirects clients to it" +
                cite("4d.6")) {
  simulate({.options = limited, .runs = 2}, [](World& world) {
    KvCluster cluster(world, /*servers=*/5, /*clients=*/1);
    const NodeId client = cluster.clients().front();
    const std::vector<NodeId>& servers = cluster.servers();
    for (std::size_t distance = 1; distance < servers.size(); ++distance) {
      cluster.execute(client, Append{"x", "."});

      // In one of these rounds, the follower is the server that the client tries after the leader.
      const NodeId leader = cluster.wait_for_leader();
      const auto at =
          static_cast<std::size_t>(std::ranges::find(servers, leader) - servers.begin());
      const NodeId follower = servers[(at + distance) % servers.size()];
      cut(world, {leader, follower}, without(servers, {leader, follower}));
      cluster.execute(client, Append{"x", "."});
      world.heal();
    }

    cluster.expect_value(client, "x", "........");
  });
}

GRADED_TEST(Store, AnOverwrittenCallIsProposedAgain, 1,
            "a re-elected leader proposes a retried call again if its first entry was overwritten" +
                cite("4d.6")) {
  simulate({.options = limited, .runs = 2}, [](World& world) {
    KvCluster cluster(world, /*servers=*/3, /*clients=*/2);
    const NodeId client = cluster.clients().front();
    const NodeId other = cluster.clients().back();
    cluster.execute(client, Put{"x", "a"});
    const NodeId old = cluster.wait_for_leader();

    // 1. An isolated leader accepts the call, and a new leader fills that index with another entry.
    cut(world, {old, client}, cluster.others(old));
    const std::size_t call = cluster.call(client, Append{"x", "b"});
    world.run_for(100ms);
    cut(world, {client}, {old});
    const NodeId next = cluster.wait_for_leader(cluster.others(old));
    cluster.execute(other, Put{"y", "1"});

    // 2. Repair the old leader's log while the third server misses an entry.
    world.heal();
    cut(world, {client}, cluster.servers());
    cut(world, without(cluster.servers(), {old, next}), {old, next});
    cluster.execute(other, Put{"y", "2"});
    world.heal();
    cut(world, {client}, cluster.servers());

    // 3. Without `next`, only the old leader can win. Once it has, we let the client retry.
    cut(world, {next}, cluster.others(next));
    cluster.wait_for_leader(cluster.others(next));
    world.reconnect({client});
    cluster.wait_until_done(call);
    cluster.expect_value(other, "x", "ab");
  });
}

GRADED_TEST(Store, RandomFaults, 4,
            "results are linearizable despite crashes, partitions and message loss, and any "
            "majority can complete calls" +
                cite("4d.1", "4d.2", "4d.3", "4d.4", "4d.5", "4d.6")) {
  if (ScopedAlgorithm::algorithm() == consensus::Algorithm::raft) grading::require_further_seeds(2);
  grading::expect_marks({"a call is done after a retry", "a call of a restarted client is done",
                         "a call ends as Unknown", "a Cas does not swap",
                         "two servers have applied the same index"});
  simulate_random_calls({.runs = 80});
}

GRADED_TEST(
    Store, RandomWorkloads, 1,
    "all rules hold during random faults, with hot keys and with long, empty or repeated values" +
        cite("4d.1", "4d.2", "4d.3", "4d.4", "4d.5", "4d.6", "4d.7")) {
  if (ScopedAlgorithm::algorithm() == consensus::Algorithm::raft) grading::require_further_seeds(4);
  if (ScopedAlgorithm::algorithm() != consensus::Algorithm::raft) return;  // 4j to 4l skip this
  simulate_drawn_calls({.runs = 60});
}

}  // namespace
}  // namespace octet::kv::grader
