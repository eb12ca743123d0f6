#include <map>

#include "graders/stage4-raft/basic_rules.h"
#include "graders/stage4-raft/nemesis_runs.h"

/// Tests for granting and counting votes, and for election timeouts (§5.2).
namespace octet::raft::grader {
namespace {

GRADED_TEST(Election, DuplicateVotesCountOnce, 1, "a duplicated vote counts once" + cite("4a.4")) {
  expect_one_vote_of_each_server();
}

GRADED_TEST(Election, EveryVoteCounts, 1,
            "a candidate with the votes of a majority wins, even if other servers reject it" +
                cite("4a.4")) {
  simulate_with_nemesis(
      {.crashes = false, .proposals = false, .extra = {ExtraRule::every_vote_counts}, .runs = 30});
}

GRADED_TEST(Election, AVoteLastsForItsTerm, 1,
            "a server keeps its vote for the whole term, even when its role changes" +
                cite("4a.3")) {
  grading::expect_marks({"a candidate hears the winner"});
  simulate_with_nemesis(
      {.crashes = false, .proposals = false, .extra = {ExtraRule::lasting_votes}, .runs = 15});
}

GRADED_TEST(Election, RandomizedTimeouts, 1,
            "heartbeats and elections follow the configured intervals, and every election timeout "
            "is drawn at random" +
                cite("4a.6", "4a.7")) {
  expect_the_configured_times();
  simulate_with_nemesis(
      {.crashes = false, .proposals = false, .extra = {ExtraRule::election_timer}, .runs = 5});
}

GRADED_TEST(Election, SplitVotesEnd, 1,
            "after split votes, candidates retry at different times until one of them wins" +
                cite("4a.6")) {
  const sim::WorldOptions constant_latency = {.network = {.min_latency = 5ms, .max_latency = 5ms},
                                              .max_events = 500'000};
  for (const std::size_t size : {2U, 3U, 4U, 5U, 7U}) {
    simulate({.options = constant_latency, .runs = 5}, [&](World& world) {
      Cluster cluster(world, size);
      world.drop(every_message);
      world.run_for(2 * cluster.config().election_timeout);

      world.heal();
      cluster.wait_for_stable_leader();
    });
  }
}

/// Both survivors have voted for the leader that crashes, and one must now vote for the other.
void vote_in_a_later_term(World& world) {
  Cluster cluster(world, /*size=*/3);
  const NodeId leader = cluster.wait_for_leader();
  world.crash(leader);
  cluster.wait_for_leader(cluster.others({leader}));
}

GRADED_TEST(Election, ALostVoteIsGivenAgain, 1,
            "a server votes again when the same candidate repeats its request, or in a later term" +
                cite("4a.3")) {
  simulate({.options = limited, .runs = 10}, [](World& world) {
    Cluster cluster(world, /*size=*/3);
    const NodeId candidate = cluster.servers()[0];
    const NodeId one = cluster.servers()[1];
    const NodeId other = cluster.servers()[2];
    world.bridge(candidate, {one}, {other});

    // Run the voters' clocks at half speed so that the candidate times out first.
    for (const NodeId voter : {one, other}) world.skew_clock(voter, half_speed);

    // Deliver each request twice, 15 ms apart, and drop the first reply, which we recognize by the
    // preceding 60 ms of silence. This filter also drops the voters' own requests.
    world.duplicate(sent_by(candidate), 15ms);
    std::map<NodeId, Duration> last;
    world.drop([&](const Envelope& message) {
      if (message.to != candidate) return false;
      const bool is_first = !last.contains(message.from) || world.now() - last[message.from] > 60ms;
      last[message.from] = world.now();
      return is_first;
    });

    if (!world.run_until([&] { return !cluster.leaders().empty(); }, cluster.election_bound())) {
      grading::fail(
          about_field(candidate, "role") +
          describe(
              "{} wins no election in {}. The test delivers each of its vote requests twice "
              "and drops the first reply, so it expected {} or {} to grant the same vote again",
              name(candidate), codec::duration_text(cluster.election_bound()), name(one),
              name(other)) +
          cite("4a.3").as(FailureKind::progress));
    }
  });
  simulate({.options = limited, .runs = 3}, vote_in_a_later_term);
}

}  // namespace
}  // namespace octet::raft::grader
