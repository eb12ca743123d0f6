// Part 5c: a snapshot replaces a prefix of the log (§7). This file tests saving and restoring
// snapshots, followed by transfers to lagging servers (snapshots_install_test.cc), stale snapshots
// (snapshots_late_test.cc), lost chunks (snapshots_lossy_test.cc) and the rules of stage 4
// (snapshots_raft_test.cc). In addition, snapshot_cluster.h checks all servers after every event.

#include <algorithm>
#include <optional>
#include <string>

#include "graders/harness/sandbox/memory/solution_memory.h"
#include "graders/stage5-membership/snapshots/compaction.h"
#include "graders/stage5-membership/snapshots/snapshot_cluster.h"

namespace octet::raft::grader {
namespace {

std::size_t bytes_on_disk(const World& world, NodeId id) {
  std::size_t bytes = 0;
  for (const Bytes& record : world.durable_records(id)) bytes += record.size();
  return bytes;
}

GRADED_TEST(Snapshots, TheLogStaysShort, 2,
            "a server that saves snapshots keeps its log short, both in its view and on disk" +
                cite("5c.1")) {
  constexpr std::size_t interval = 50;
  constexpr std::size_t command = 100;
  simulate({.options = limited}, [&](World& world) {
    SnapshotCluster cluster(world, {.snapshot_interval = interval});
    for (int i = 0; i < 80; ++i) {
      cluster.propose_many(cluster.wait_for_leader(), 9, command);
      cluster.expect_progress();

      for (const NodeId id : cluster.servers()) {
        EXPECT_LE(cluster.view(id).log.size(), max_intervals_in_log * interval)
            << name(id)
            << " keeps too many entries in its log, although it gets a snapshot after every "
            << interval << " commands" << cite("5c.1");
        EXPECT_LE(bytes_on_disk(world, id), max_intervals_in_log * interval * (command + overhead))
            << name(id)
            << " keeps too many bytes on its disk, although it gets a snapshot after every "
            << interval << " commands of " << command << " bytes" << cite("5c.1");
      }
    }
  });
}

GRADED_TEST(
    Snapshots, TheLogStaysShortDuringFaults, 1,
    "a server compacts its log on every `SaveSnapshot`, even during faults and snapshot transfers" +
        cite("5c.1")) {
  simulate({.options = limited, .runs = 60}, run_with_snapshots, Focus::short_logs);
}

/// Runs a single server that saves a snapshot after each command. We measure the process's memory,
/// since a View could hide retained entries. The server is not wrapped in grading::audited, whose
/// event log would add to that memory.
void expect_free_memory(World& world) {
  constexpr NodeId id = 21;
  const Config config{.servers = {id}};
  world.add(id, [config] { return make_server(config); });

  int commits = 0;
  world.listen<AnyOutput>(id, [&](const AnyOutput& output) {
    const auto* const committed = std::get_if<Committed>(&output);
    if (committed == nullptr) return;
    ++commits;
    world.input(id, AnyInput(SaveSnapshot{committed->index, "a state"}));
  });
  world.run_for(2s);

  const grading::SolutionMemory memory;
  constexpr int entries = 600;
  for (int i = 0; i < entries; ++i) {
    world.input(id, Input(Propose{std::string(100'000, 'x')}));
    world.run_for(5ms);
  }

  constexpr std::size_t max_memory = 20'000'000;  // a third of what all the entries take
  EXPECT_LT(memory.taken(), max_memory)
      << name(id) << " must free the memory of " << entries
      << " entries of 100 kB once a snapshot covers them" << cite("5c.1");
  EXPECT_TRUE(world.run_until([&] { return commits >= entries; }, 10s))
      << name(id) << " must commit all " << entries << " commands, but commits " << commits
      << cite("4b.6");
}

GRADED_TEST(Snapshots, CompactionFreesMemory, 1,
            "a server frees the memory of the entries that its snapshot covers" + cite("5c.1")) {
  grading::simulate_untraced({.keep_outputs = false}, expect_free_memory);
}

/// Checks that terms and votes, which must already be durable, survive a restart. After losing an
/// election, a candidate can clear or replace its own vote without persisting that, so we allow a
/// self-vote to reappear.
void restart_all_with_their_votes(World& world, const Cluster& cluster) {
  for (const NodeId id : cluster.servers()) {
    const Term term = cluster.view(id).term;
    const std::optional<NodeId> vote = cluster.view(id).voted_for;
    world.crash(id);
    world.restart(id);

    const View now = world.view<View>(id);
    const bool keeps_vote = !vote || now.voted_for == vote || now.voted_for == id;
    EXPECT_TRUE(now.term > term || (now.term == term && keeps_vote))
        << name(id) << " must keep its term and its vote; after a restart, it has lost "
        << (now.term < term ? "its term " : "its vote of term ") << number(term)
        << cite("4c.3", "5c.3");
  }
}

GRADED_TEST(Snapshots, ARestartBeginsWithTheSnapshot, 3,
            "after a restart, the application receives its latest snapshot and then each later "
            "command exactly once" +
                cite("5c.2")) {
  for (const std::size_t members : {1U, 3U}) {
    simulate({.options = limited, .runs = 2}, [&](World& world) {
      SnapshotCluster cluster(world, {.members = members, .snapshot_interval = 10});
      cluster.wait_for_stable_leader();
      restart_all_with_their_votes(world, cluster);  // without a snapshot

      constexpr std::size_t rounds = 3;
      constexpr std::size_t commands = 15;  // per round, which is more than a snapshot interval
      for (std::size_t round = 0; round < rounds; ++round) {
        cluster.propose_many(cluster.wait_for_stable_leader(), commands);
        cluster.expect_progress();
        world.run_for(1s);
        restart_all_with_their_votes(world, cluster);
        cluster.expect_progress();
      }

      // In each round, expect_progress() has added two commands to ours.
      EXPECT_GE(cluster.committed().size(), rounds * (commands + 2))
          << "a leader must commit all commands that it gets while nothing fails" << cite("4b.6");

      cluster.connect({});  // force elections that no server can win
      world.run_for(1s);
      for (const NodeId id : cluster.servers()) cluster.save(id, cluster.snapshot_of(id));
      const auto is_durable = [&](NodeId id) { return world.is_durable(id); };
      world.run_until([&] { return std::ranges::all_of(cluster.servers(), is_durable); }, 1s);
      restart_all_with_their_votes(world, cluster);
    });
  }
  expect_compaction();
}

GRADED_TEST(Snapshots, TheLogMayBeEmpty, 2,
            "replication, elections and restarts work when the snapshot covers the whole log" +
                cite("5c.4")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    SnapshotCluster cluster(world, {.snapshot_interval = 1});
    for (int round = 0; round < 3; ++round) {
      for (int i = 0; i < 5; ++i) cluster.expect_progress();
      world.run_for(1s);

      const NodeId leader = cluster.wait_for_stable_leader();
      world.crash(leader);
      const std::vector<NodeId> others = cluster.others({leader});
      for (int i = 0; i < 5; ++i) cluster.expect_progress(others);
      world.restart(leader);
    }

    cluster.expect_progress();
  });
  expect_compaction();
}

/// Makes a candidate that lacks committed entries request a vote from a fully compacted server. The
/// candidate has either an older snapshot and an empty log or, if it `has_led`, a longer but
/// outdated log.
void ask_a_voter_with_an_empty_log(World& world, bool has_led) {
  SnapshotCluster cluster(world, {});
  const NodeId first = cluster.wait_for_committing_leader();
  const NodeId old = has_led ? first : cluster.others({first}).back();

  // 1. The other two servers commit a command without `old`.
  cluster.connect({cluster.others({old})});
  if (has_led) cluster.propose_many(old, 10);
  cluster.expect_progress(cluster.others({old}));
  if (has_led) {  // so that `old` campaigns
    world.crash(old);
    world.restart(old);
  }
  world.run_for(1s);

  // 2. The voter compacts its whole log.
  const NodeId leader = cluster.wait_for_leader(cluster.others({old}));
  const NodeId voter = cluster.others({old, leader}).front();
  cluster.save(voter, cluster.snapshot_of(voter));
  if (!has_led) cluster.save(old, cluster.snapshot_of(old));

  // 3. With the leader gone, `old` asks for its vote.
  world.crash(leader);
  world.skew_clock(voter, half_speed);  // slow clock, so `old` campaigns first
  cluster.connect_all();

  const Term term = cluster.view(voter).term;
  const auto has_voted = [&] {
    return cluster.view(voter).term > term && cluster.view(voter).voted_for == old;
  };
  world.run_until([&] { return has_voted() || !cluster.leaders({voter}).empty(); },
                  10 * cluster.election_timeout());
  EXPECT_FALSE(has_voted())
      << name(voter) << " must reject " << name(old)
      << ", whose log is less up to date than the voter's snapshot, but it grants its vote"
      << cite("5c.4");

  world.skew_clock(voter, normal_speed);  // now the voter must win
  cluster.expect_progress({voter, old});
  world.restart(leader);
  cluster.expect_progress();
}

GRADED_TEST(
    Snapshots, VotersUseTheLastIncludedEntry, 2,
    "a voter whose log is empty after a snapshot rejects candidates whose log is less up to date" +
        cite("5c.4")) {
  for (const bool has_led : {false, true}) {
    simulate({.options = limited, .runs = 4}, ask_a_voter_with_an_empty_log, has_led);
  }
  expect_compaction();
}

GRADED_TEST(Snapshots, ACrashWhileSaving, 2,
            "a crash between any two effects of a handler leaves the snapshot consistent with the "
            "rest of the log" +
                cite("5c.3")) {
  for (const std::size_t members : {1U, 3U}) {
    for (const std::size_t effects : {0U, 1U, 2U, 3U, 4U}) {
      simulate({.options = limited}, [&](World& world) {
        SnapshotCluster cluster(world, {.members = members});
        for (int round = 0; round < 4; ++round) {
          const NodeId leader = cluster.wait_for_stable_leader();
          for (int i = 0; i < 3; ++i) cluster.expect_progress();
          const NodeId server = round % 2 == 0 ? leader : cluster.servers().back();
          const SaveSnapshot snapshot = cluster.snapshot_of(server);
          cluster.expect_progress();

          world.crash_after_effects(server, effects);
          cluster.save(server, snapshot);
          world.run_for(1s);
          world.restart(server);
          cluster.expect_progress();
        }
      });
    }
  }
  expect_compaction();
}

GRADED_TEST(Snapshots, AStaleSaveIsIgnored, 1,
            "a `SaveSnapshot` that is not newer than the current snapshot has no effect" +
                cite("5c.1")) {
  simulate({.options = limited}, [](World& world) {
    SnapshotCluster cluster(world, {.members = 1});
    const NodeId id = cluster.wait_for_committing_leader();

    std::vector<SaveSnapshot> saves;
    for (int i = 0; i < 3; ++i) {
      cluster.expect_progress();
      cluster.save(id, saves.emplace_back(cluster.snapshot_of(id)));
    }

    for (const SaveSnapshot& stale : saves) {
      cluster.save(id, {stale.index, "a stale state"});
      world.run_for(1s);
      for (const Bytes& record : world.durable_records(id)) {
        EXPECT_TRUE(record.find("a stale state") == Bytes::npos)
            << name(id) << " must ignore a second snapshot for index " << number(stale.index)
            << ", but writes it to disk" << cite("5c.1");
      }
    }

    world.crash(id);
    world.restart(id);
    cluster.expect_progress();
  });
  expect_compaction();
}

}  // namespace
}  // namespace octet::raft::grader
