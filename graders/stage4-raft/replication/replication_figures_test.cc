#include <string>
#include <vector>

#include "graders/stage4-raft/nemesis_runs.h"

/// Conflicting entries, as in Figures 7 and 8 (§5.3, §5.4.2).
namespace octet::raft::grader {
namespace {

std::vector<NodeId> leader_first(const Cluster& cluster, NodeId leader) {
  std::vector<NodeId> servers = {leader};
  for (const NodeId id : cluster.others({leader})) servers.push_back(id);
  return servers;
}

/// Checks that a deposed leader's uncommitted entries are discarded:
/// 1. The leader is isolated and keeps accepting proposals.
/// 2. The other two servers commit `new_commands` commands, and optionally change leader once more.
/// 3. The old leader rejoins.
void rejoin_with_uncommitted_entries(World& world, std::size_t new_commands,
                                     bool with_a_new_leader) {
  Cluster cluster(world, /*size=*/3, with_max_bytes(50));
  const NodeId old = cluster.wait_for_stable_leader();
  const auto others = cluster.others({old});
  cluster.propose_many(old, 20);
  cluster.expect_agreement();

  cluster.connect({others});
  const std::string gone = cluster.propose(old);
  cluster.propose_many(old, 30);
  world.pause(old);  // keeps it from stepping down and then starting elections

  const NodeId leader = cluster.wait_for_stable_leader(others);
  cluster.propose_many(leader, new_commands);
  cluster.expect_progress(others);

  const NodeId next = cluster.others({old, leader}).front();
  if (with_a_new_leader) cluster.elect(next, {leader});

  cluster.connect_all();
  cluster.expect_agreement();
  for (const NodeId id : cluster.servers()) {
    EXPECT_FALSE(cluster.has_in_log(id, gone))
        << about_field(id, "log") << name(id) << " still has " << quote(gone)
        << ", which only the old leader had" << cite("4b.2");
  }
}

GRADED_TEST(Replication, AnOldLeaderReturns, 1,
            "a deposed leader discards its uncommitted entries when it follows a new leader, and "
            "never applies them" +
                cite("4b.2", "4b.4")) {
  for (const std::size_t new_commands : {1U, 60U}) {
    for (const bool with_a_new_leader : {false, true}) {
      simulate({.options = limited, .runs = 2}, steered([&](World& world) {
                 rejoin_with_uncommitted_entries(world, new_commands, with_a_new_leader);
               }));
    }
  }
}

/// Isolates s[1] while leadership passes from s[0] to s[4] and back. On rejoining, s[1] sees the
/// same leader as before, although that leader's log has been overwritten in between.
void miss_a_term(World& world) {
  Cluster cluster(world, /*size=*/5, with_max_bytes(10));
  const auto s = leader_first(cluster, cluster.wait_for_committing_leader());
  cluster.expect_progress();

  cluster.connect({{s[0], s[1]}});
  cluster.wait_until_in_log(cluster.propose(s[0]), s[1], cluster.heartbeats(10));

  for (const NodeId leader : {s[4], s[0]}) {
    cluster.elect(leader, {s[2], s[3]});
    cluster.connect({cluster.others({s[1]})});
    cluster.expect_progress(cluster.others({s[1]}));
  }

  cluster.connect_all();
  cluster.expect_agreement();
}

GRADED_TEST(Replication, AFollowerMissesATerm, 1,
            "a follower compares its log again when its old leader returns in a later term" +
                cite("4b.2", "4b.5")) {
  simulate({.options = limited, .runs = 4}, steered(miss_a_term));
}

/// Sets up Figure 8 (c), in which an entry from an earlier term is on a majority but not committed.
void set_up_figure_8(Cluster& cluster, const std::vector<NodeId>& s) {
  cluster.expect_progress();

  // 1. s[0] replicates an entry to s[1]. The entry exceeds max_bytes, so it is always sent alone.
  const std::string old_entry = "an entry of the first term";
  cluster.connect({{s[0], s[1]}});
  cluster.propose(s[0], old_entry);
  cluster.wait_until_in_log(old_entry, s[1], cluster.heartbeats(10));

  // 2. s[4] is elected and appends a conflicting entry without replicating it.
  cluster.elect(s[4], {s[2], s[3]});
  cluster.connect({});
  cluster.propose(s[4]);

  // 3. s[0] is re-elected. We stop when the old entry reaches s[2], before any newer entry does.
  cluster.elect(s[0], {s[1], s[2], s[3]});
  cluster.connect({{s[0], s[1]}, {s[0], s[2]}});
  cluster.wait_until_in_log(old_entry, s[2], cluster.heartbeats(20));
}

void overwrite_an_entry_on_a_majority(World& world) {
  Cluster cluster(world, /*size=*/5, with_max_bytes(10));
  const auto s = leader_first(cluster, cluster.wait_for_stable_leader());
  set_up_figure_8(cluster, s);

  // 4. s[0] receives the acknowledgments but can't send, and must not commit.
  world.cut_one_way(s[0], s[1]);
  world.cut_one_way(s[0], s[2]);
  world.run_for(50ms);

  // 5. s[4] can now win and overwrite the entry, as in Figure 8 (d).
  const std::vector<NodeId> rest = {s[2], s[3], s[4]};
  cluster.connect({rest});
  cluster.expect_progress(rest);

  cluster.connect_all();
  cluster.expect_agreement();
}

GRADED_TEST(
    Replication, Figure8, 2,
    "a leader never commits an entry from an earlier term by counting replicas, as in Figure 8" +
        cite("4b.5")) {
  simulate({.options = limited, .runs = 5}, steered(overwrite_an_entry_on_a_majority));
}

GRADED_TEST(Replication, OnlyTheCurrentTermCommits, 1,
            "under random faults, a leader commits older entries only together with one from its "
            "current term" +
                cite("4b.5")) {
  simulate_with_nemesis({.crashes = false, .extra = {ExtraRule::commits_own_term}, .runs = 15});
}

}  // namespace
}  // namespace octet::raft::grader
