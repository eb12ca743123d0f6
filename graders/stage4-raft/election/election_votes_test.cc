#include <map>

#include "graders/stage4-raft/cluster.h"

/// Which votes count (§5.2).
namespace octet::raft::trial {
namespace {

GRADED_TEST(Election, CopiesAreOneVote, 1, "a duplicated vote counts once (4a.4)") {
  const auto reach = [](std::size_t size, std::size_t together) {
    simulate({.options = limited, .runs = 5}, [&](World& world) {
      Cluster cluster(world, size);
      const auto& all = cluster.servers();
      world.partition({{all.begin(), all.begin() + static_cast<std::ptrdiff_t>(together)}});
      world.duplicate([](const Envelope&) { return true; }, 0ms);
      world.run_for(20s);
      EXPECT_EQ(cluster.figure3().leaders().size(), 0U)
          << "a server became leader, although only " << together << " of " << size
          << " servers reached each other";
      world.heal();
      cluster.wait_for_a_settled_leader();
    });
  };
  reach(4, 2);
  reach(5, 2);
  reach(7, 3);
}

/// A candidate gets one vote in its first term, which arrives after `late`, and another vote in a
/// later term.
void vote_in_two_terms(World& world, Duration late) {
  Cluster cluster(world, 5);
  const NodeId candidate = cluster.servers()[0];
  const NodeId first = cluster.servers()[1];
  const NodeId second = cluster.servers()[2];
  // Slow clocks keep the voters from starting elections of their own.
  for (const NodeId voter : {first, second}) world.skew_clock(voter, -500'000);
  world.partition({{candidate, first}});
  world.delay([=](const auto& message) { return message.from == first; }, late);
  const auto stands = [&] { return number(cluster.view(candidate).term) > 0; };
  if (world.run_until(stands, 2s)) {
    world.run_for(25ms);  // the first voter gets the request
    world.cut_one_way(candidate, first);
    // It may repeat its request until its term is over.
    const Term term = cluster.view(candidate).term;
    world.run_until([&] { return cluster.view(candidate).term != term; }, 1s);
    world.heal_one_way(candidate, second).heal_one_way(second, candidate);
    world.run_for(1'200ms);
    EXPECT_EQ(cluster.figure3().leaders().size(), 0U)
        << name(candidate) << " became leader, although no three servers voted for it in one term";
  }
  world.heal();
  cluster.wait_for_a_settled_leader();
}

GRADED_TEST(Election, OldVotesDoNotCount, 1,
            "a vote counts only in the election for which it was given (4a.4)") {
  for (const Duration late : {Duration(0ms), Duration(700ms)}) {
    simulate({.options = limited, .runs = 10},
             [late](World& world) { vote_in_two_terms(world, late); });
  }
}

GRADED_TEST(Election, SplitVotesEnd, 1,
            "after split votes, candidates retry at different times until one of them wins "
            "(4a.6)") {
  const sim::WorldOptions even = {.network = {.min_latency = 5ms, .max_latency = 5ms},
                                  .max_events = 500'000};
  for (const std::size_t size : {2U, 3U, 4U, 5U, 7U}) {
    simulate({.options = even, .runs = 5}, [&](World& world) {
      Cluster cluster(world, size);
      world.drop([](const Envelope&) { return true; });
      world.run_for(2 * cluster.config().election_timeout).heal();
      cluster.wait_for_a_settled_leader();
    });
  }
}

GRADED_TEST(Election, ALostVoteIsGivenAgain, 1,
            "a server repeats its vote when the same candidate asks again in the same term "
            "(4a.3)") {
  simulate({.options = limited, .runs = 10}, [](World& world) {
    Cluster cluster(world, 3);
    const NodeId candidate = cluster.servers()[0];
    const NodeId one = cluster.servers()[1];
    const NodeId other = cluster.servers()[2];
    world.bridge(candidate, {one}, {other});
    // Slow clocks keep the voters from starting elections of their own.
    for (const NodeId voter : {one, other}) world.skew_clock(voter, -500'000);
    // Each request arrives twice, and the first answer to it is lost. Requests of the other two
    // servers are lost, too.
    world.duplicate([=](const auto& message) { return message.from == candidate; }, 15ms);
    std::map<NodeId, Duration> last;
    world.drop([&](const Envelope& message) {
      if (message.to != candidate) return false;
      const bool is_first = !last.contains(message.from) || world.now() - last[message.from] > 60ms;
      last[message.from] = world.now();
      return is_first;
    });
    cluster.wait_for_leader();
  });
}

}  // namespace
}  // namespace octet::raft::trial
