#include <string>
#include <vector>

#include "graders/stage4-raft/any-log/retransmission.h"
#include "graders/stage4-raft/cluster.h"

/// Tests that the leader repairs logs that are behind or have diverged (§5.3).
namespace octet::raft::grader {
namespace {

GRADED_TEST(
    Replication, LostEntriesAreResent, 1,
    "a leader resends entries until they are acknowledged, without waiting for another proposal" +
        cite("4b.6")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/3);
    expect_retransmission(world, cluster, cluster.election_bound());
  });
}

GRADED_TEST(Replication, AnIsolatedFollowerCatchesUp, 1,
            "an isolated follower receives all the entries that it missed once it is reconnected" +
                cite("4a.6", "4b.6")) {
  for (const bool from_the_start : {true, false}) {
    for (const int commands : {1, 40}) {
      simulate({.options = limited, .runs = 2}, [&](World& world) {
        Cluster cluster(world, /*size=*/3, with_max_bytes(50));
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

/// Fills two servers' logs with uncommitted entries from many terms, by electing each in turn and
/// letting it replicate to the other alone.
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

/// The conflicting entries of a follower, and the time that 4b.6 allows for replacing them.
struct Conflict {
  int terms = 0;
  std::size_t entries_each = 0;
  int max_heartbeats = 0;
};

/// Measures how quickly a leader repairs long conflicts:
/// 1. Two servers accumulate many uncommitted entries.
/// 2. The other three commit as many conflicting entries.
/// 3. We elect a fresh leader, which has to search for the point where the logs diverge.
void repair_logs(World& world, const Conflict& conflict) {
  const auto [terms, entries_each, max_heartbeats] = conflict;
  Cluster cluster(world, /*size=*/5);
  cluster.expect_progress();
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
  cluster.expect_agreement();
}

GRADED_TEST(
    Replication, EntriesOfManyTermsAreReplaced, 1,
    "a leader replaces 240 conflicting entries within 100 heartbeats, and 2,000 within 750" +
        cite("4b.6")) {
  const auto short_conflict = [](World& world) {
    repair_logs(world, {.terms = 6, .entries_each = 40, .max_heartbeats = 100});
  };
  simulate({.options = limited, .runs = 2}, steered(short_conflict));

  // Tracing logs of this length would exhaust memory.
  const auto long_conflict = [](World& world) {
    repair_logs(world, {.terms = 4, .entries_each = 500, .max_heartbeats = 750});
  };
  grading::simulate_untraced({.max_events = 1'000'000}, steered(long_conflict));
}

}  // namespace
}  // namespace octet::raft::grader
