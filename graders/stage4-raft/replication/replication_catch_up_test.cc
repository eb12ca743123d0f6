#include <string>
#include <vector>

#include "graders/stage4-raft/basic_rules.h"

/// Logs that differ become equal again (§5.3).
namespace octet::raft::grader {
namespace {

GRADED_TEST(Replication, AnIsolatedFollowerCatchesUp, 1,
            "a follower that was isolated follows the leader and gets all committed entries when "
            "it is back (4a.6, 4b.6)") {
  expect_refused_requests_to_be_heartbeats();
  for (const bool from_the_start : {true, false}) {
    for (const int commands : {1, 40}) {
      simulate({.options = limited, .runs = 2}, [&](World& world) {
        Cluster cluster(world, 3, with_max_bytes(50));
        const NodeId away = cluster.servers().back();
        const auto there = cluster.others({away});
        if (!from_the_start) cluster.expect_progress();
        cluster.connect({there});
        const NodeId leader = cluster.wait_for_stable_leader(there);
        for (int i = 1; i < commands; ++i) cluster.propose(leader);
        const std::string last = cluster.propose(leader);
        cluster.wait_until_committed(last, there, cluster.election_bound());
        cluster.connect_all();
        cluster.wait_until_committed(last, {away}, cluster.election_bound());
        cluster.expect_agreement();
      });
    }
  }
}

/// Fills the logs of two servers with uncommitted entries of many terms. The two lead in turns: all
/// others elect one of them, which then reaches only the other one.
void fill_logs(Cluster& cluster, const std::vector<NodeId>& pair, int terms,
               std::size_t entries_each) {
  const auto voters = cluster.others(pair);
  for (int i = 0; i < terms; ++i) {
    const NodeId leader = pair[static_cast<std::size_t>(i % 2)];
    const NodeId other = pair[static_cast<std::size_t>((i + 1) % 2)];
    cluster.elect(leader, voters);
    cluster.connect({pair});
    cluster.propose_many(leader, entries_each - 1);
    cluster.wait_until_in_log(cluster.propose(leader), other, cluster.heartbeats(200));
  }
}

/// Two servers have many entries that conflict with those of the other three. The leader is new and
/// does not know where the logs differ.
void repair_logs(Cluster& cluster, int terms, std::size_t entries_each, int max_heartbeats) {
  const auto others = cluster.others({cluster.wait_for_stable_leader()});
  const std::vector<NodeId> pair = {others[0], others[2]};
  fill_logs(cluster, pair, terms, entries_each);
  const auto rest = cluster.others(pair);
  cluster.elect(rest[0], {rest[1], rest[2]});
  cluster.connect({rest});
  cluster.propose_many(rest[0], static_cast<std::size_t>(terms) * entries_each);
  cluster.expect_progress(rest);
  cluster.elect(rest[1], {rest[0], rest[2]});
  const std::string last = cluster.propose(rest[1]);
  cluster.connect_all();
  cluster.wait_until_committed(last, cluster.servers(), cluster.heartbeats(max_heartbeats));
}

GRADED_TEST(Replication, EntriesOfManyTermsAreReplaced, 1,
            "within 100 heartbeats, a leader replaces hundreds of conflicting entries of "
            "several terms (4b.6)") {
  simulate({.options = limited, .runs = 2}, steered([](World& world) {
             Cluster cluster(world, 5);
             cluster.expect_progress();
             repair_logs(cluster, 6, 40, 100);
             cluster.expect_agreement();
           }));
}

/// Does not use simulate(), because the trace of such long logs would fill the memory.
GRADED_TEST(Replication, ThousandsOfEntriesAreReplaced, 1,
            "within 750 heartbeats, a leader replaces two thousand conflicting entries "
            "(4b.6)") {
  const auto scenario = [](World& world) {
    Cluster cluster(world, 5);
    cluster.expect_progress();
    repair_logs(cluster, 4, 500, 750);
    cluster.expect_agreement();
  };
  grading::simulate_untraced({.max_events = 1'000'000}, steered(scenario));
}

}  // namespace
}  // namespace octet::raft::grader
