#include <vector>

#include "graders/stage4-raft/nemesis_runs.h"
#include "graders/stage4-raft/pre-vote/leadership.h"

/// Tests that pre-vote doesn't prevent timely elections (4a.6).
namespace octet::raft::grader {
namespace {

/// Crashes successive leaders for as long as a majority remains.
void replace_leaders(std::size_t size) {
  simulate({.options = limited, .runs = 3}, [&](World& world) {
    Cluster cluster(world, size, with_pre_vote());
    Term last{};
    for (std::size_t up = size; up >= cluster.majority(); --up) {
      const NodeId leader = cluster.wait_for_stable_leader();
      EXPECT_GT(number(cluster.view(leader).term), number(last))
          << name(leader) << " became leader, but not in a later term than its predecessor"
          << cite("4a.1");
      last = cluster.view(leader).term;
      world.crash(leader);
    }

    for (const NodeId id : cluster.servers()) world.crash(id);
    for (const NodeId id : cluster.servers()) world.restart(id);
    cluster.wait_for_stable_leader();
    cluster.expect_progress();
    if (size > 2) expect_pre_vote(world, cluster);
  });
}

/// Encourages simultaneous pre-votes by using constant latency and cluster-wide outages.
void pre_vote_simultaneously(std::size_t size) {
  const sim::WorldOptions constant_latency = {.network = {.min_latency = 30ms, .max_latency = 30ms},
                                              .max_events = 500'000};
  simulate({.options = constant_latency, .runs = 5}, [&](World& world) {
    Cluster cluster(world, size, with_pre_vote());
    for (int i = 0; i < 3; ++i) {
      world.drop(every_message);
      world.run_for(4 * cluster.config().election_timeout);
      world.heal();
      cluster.wait_for_stable_leader();
    }
    if (size > 2) expect_pre_vote(world, cluster);
  });
}

/// Leaves the old leader unable to receive, with a fast clock so that it requests pre-votes often.
/// At first no other server can send, and once the rest are reconnected they must elect a leader
/// despite those requests.
void pre_vote_from_a_send_only_server(World& world, std::size_t size) {
  Cluster cluster(world, size, with_pre_vote());
  const NodeId send_only = cluster.wait_for_stable_leader();
  const std::vector<NodeId> others = cluster.others({send_only});
  const auto heal_outbound = [&] {
    for (const NodeId id : others) world.heal_one_way(send_only, id);
  };

  cluster.connect({});
  heal_outbound();
  world.skew_clock(send_only, double_speed);
  world.run_for(10 * cluster.config().election_timeout);

  cluster.connect({others});
  heal_outbound();
  cluster.wait_for_stable_leader(others);
  cluster.expect_progress(others);

  world.heal();
  world.skew_clock(send_only, normal_speed);
  expect_pre_vote(world, cluster);
}

GRADED_TEST(PreVote, ElectionLiveness, 1,
            "with pre-vote, the remaining majority still replaces a crashed leader in time" +
                cite("4f.3")) {
  for (const std::size_t size : {1U, 2U, 3U, 4U, 5U, 7U}) replace_leaders(size);
}

GRADED_TEST(PreVote, SimultaneousPreVotes, 1,
            "servers whose pre-vote requests were all lost retry until one of them is elected" +
                cite("4f.3")) {
  for (const std::size_t size : {2U, 4U, 5U, 7U}) pre_vote_simultaneously(size);
}

GRADED_TEST(
    PreVote, ASendOnlyServerBlocksNoElection, 1,
    "pre-vote requests from a server that cannot receive do not delay the elections of the others" +
        cite("4f.1", "4f.3")) {
  for (const std::size_t size : {3U, 5U}) {
    simulate({.options = limited, .runs = 3}, pre_vote_from_a_send_only_server, size);
  }
}

GRADED_TEST(
    PreVote, ALeaderWithoutAMajorityStepsDown, 1,
    "a leader that no longer hears from a majority steps down, so that another one can be elected" +
        cite("4f.4")) {
  for (const std::size_t size : {4U, 5U, 6U, 7U}) {
    simulate({.options = limited, .runs = 3}, [=](World& world) {
      Cluster cluster(world, size, with_pre_vote());
      elect_despite_a_partial_partition(world, cluster, cite("4f.4"));
      expect_pre_vote(world, cluster);
    });
  }
}

GRADED_TEST(PreVote, RandomFaults, 2,
            "with pre-vote, every step follows the rules despite faults, and no partial partition "
            "stops a cluster with a connected majority" +
                cite("4f.1", "4f.2", "4f.3", "4f.4", "4f.5")) {
  grading::expect_marks({"a pre-candidate has a newer log in an earlier term"});
  for (const Reads reads : {Reads::log, Reads::index, Reads::lease}) {
    Config config = with_pre_vote();
    config.reads = reads;
    simulate_with_nemesis({.config = config,
                           .extra = {ExtraRule::pre_vote},
                           .runs = reads == Reads::log ? 80U : 8U,
                           .drawn_runs = reads == Reads::log ? 12U : 0U});
  }
}

}  // namespace
}  // namespace octet::raft::grader
