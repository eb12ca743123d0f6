// Part 4a: leader election. Start with this file, and continue with election_votes_test.cc for vote
// counting, election_terms_test.cc for terms and random faults, and election_model_check_test.cc
// for model checking. None of these tests proposes a command. Cluster (../cluster.h) checks the
// properties in the paper's Figure 3 after every event.

#include <algorithm>

#include "graders/harness/world/about.h"
#include "graders/stage4-raft/basic_rules.h"
#include "runtime/codec/json.h"

namespace octet::raft::grader {
namespace {

GRADED_TEST(Election, AnUnopposedCandidateWins, 1,
            "a server that hears from no leader requests votes, and a majority elects it" +
                cite("4a.6", "4a.4")) {
  for (const std::size_t size : {3U, 2U, 5U}) {
    simulate({.options = limited}, [&](World& world) {
      Cluster cluster(world, size);

      // The first server has time to win before any rival's timer fires.
      for (const NodeId id : cluster.servers()) {
        world.skew_clock(id, id == cluster.servers().front() ? double_speed : half_speed);
      }
      cluster.wait_for_leader();
    });
  }
}

GRADED_TEST(Election, TheFirstElectionWaits, 1,
            "a new server waits for the configured election_timeout before it starts an election" +
                cite("4a.6")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/3, with_long_timeouts());
    const auto campaigns = [&](NodeId id) { return cluster.view(id).role != Role::follower; };
    const auto has_begun = [&] { return std::ranges::any_of(cluster.servers(), campaigns); };
    ASSERT_TRUE(world.run_until(has_begun, cluster.election_bound()))
        << grading::about(cluster.servers())
        << "no server has become a candidate, although there is no leader" << cite("4a.6");

    // We insist on only half of the timeout, which leaves room for solutions that count ticks.
    if (world.now() >= cluster.election_timeout() / 2) return;
    const NodeId early = *std::ranges::find_if(cluster.servers(), campaigns);
    grading::fail(about_field(early, "role") +
                  describe("{} is a {} after {} ms, although election_timeout is {}", name(early),
                           name_of(cluster.view(early).role), world.now() / 1ms,
                           codec::duration_text(cluster.election_timeout())) +
                  cite("4a.6"));
  });
}

GRADED_TEST(Election, ASingleServerElectsItself, 1,
            "the only server of a cluster becomes leader with its own vote" +
                cite("4a.6", "4a.4")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/1);
    cluster.wait_for_stable_leader();
  });
}

GRADED_TEST(Election, InitialElection, 1,
            "connected servers elect one leader, and the others follow it in its term" +
                cite("4a.1", "4a.6")) {
  for (const std::size_t size : {3U, 2U, 4U, 5U, 7U}) {
    simulate({.options = limited, .runs = 5}, [&](World& world) {
      Cluster cluster(world, size);
      const NodeId leader = cluster.wait_for_stable_leader();

      for (const NodeId id : cluster.servers()) {
        const View now = cluster.view(id);
        EXPECT_EQ(now.role, id == leader ? Role::leader : Role::follower)
            << name(id) << " is a " << name_of(now.role) << ", although " << name(leader)
            << " has led for a second" << about_field(id, "role")
            << cite("4a.7", "4a.2").as_timeout();
        EXPECT_EQ(number(now.term), number(cluster.view(leader).term))
            << name(id) << " is not in the term of " << name(leader)
            << ", which has led for a second" << about_field(id, "term")
            << cite("4a.7", "4a.2").as_timeout();
      }
    });
  }
}

GRADED_TEST(Election, TheLeaderStays, 1,
            "a leader that reaches all servers stays in office, even without proposals" +
                cite("4a.7")) {
  const sim::WorldOptions slow = {.network = {.min_latency = 1ms, .max_latency = 40ms},
                                  .max_events = 500'000};
  for (const std::size_t size : {3U, 5U}) {
    simulate({.options = slow, .runs = 3}, [&](World& world) {
      Cluster cluster(world, size);
      const NodeId leader = cluster.wait_for_stable_leader();
      const Term term = cluster.view(leader).term;

      // Checking after every event lets the report show the step that began the election.
      world.always("the term stays the same", [&]() -> Violation {
        for (const NodeId id : cluster.servers()) {
          if (cluster.status(id).term <= term) continue;
          return about_field(id, "term") +
                 describe(
                     "{} changes its term, although it has been connected to the leader, {}, "
                     "the whole time",
                     name(id), name(leader)) +
                 cite("4a.7");
        }
        return {};
      });

      world.run_for(120s);
      for (const NodeId id : cluster.servers()) {
        EXPECT_EQ(number(cluster.view(id).term), number(term))
            << name(id) << " is not in the term of its leader, " << name(leader)
            << about_field(id, "term") << cite("4a.7");
      }
      EXPECT_EQ(cluster.view(leader).role, Role::leader)
          << about_field(leader, "role") << name(leader)
          << " has stepped down, although it is connected to all servers" << cite("4a.7");
    });
  }
}

GRADED_TEST(Election, AMajorityElects, 1,
            "only a server that reaches a majority becomes leader" + cite("4a.4", "4a.6")) {
  const auto split = [](std::size_t size, std::vector<std::size_t> groups, const Config& config) {
    simulate({.options = limited, .runs = 3}, [&](World& world) {
      Cluster cluster(world, size, config);

      std::vector<std::vector<NodeId>> parts;
      auto next = cluster.servers().begin();
      for (const std::size_t members : groups) {
        parts.emplace_back(next, next + static_cast<std::ptrdiff_t>(members));
        next += static_cast<std::ptrdiff_t>(members);
      }

      world.partition(parts);
      world.run_for(70 * config.election_timeout);  // dozens of elections on each side
      EXPECT_EQ(cluster.figure3().leaders().size(), 0U)
          << first_leader_of(cluster) << " became leader, although it was cut off from a majority"
          << cite("4a.4");

      world.heal();
      cluster.wait_for_stable_leader();
    });
  };

  for (const Config& config : {Config(), with_long_timeouts()}) {
    split(/*size=*/2, /*groups=*/{1, 1}, config);
    split(/*size=*/4, /*groups=*/{2, 2}, config);
    split(/*size=*/5, /*groups=*/{2, 2, 1}, config);
    split(/*size=*/7, /*groups=*/{3, 3, 1}, config);
  }
}

/// The followers heard from the leader at most one heartbeat interval before the crash, so none
/// should time out within the next third of an election timeout.
void expect_no_early_election(World& world, const Cluster& cluster, Term term) {
  world.run_for(cluster.config().election_timeout / 3);
  for (const NodeId id : cluster.servers()) {
    if (!world.is_up(id)) continue;
    EXPECT_EQ(number(cluster.view(id).term), number(term))
        << name(id) << " is not in the term of the leader, which crashed only a third of "
        << "election_timeout ago" << about_field(id, "term") << cite("4a.6");
  }
}

/// Followers time out within two election timeouts. We allow three, for solutions that poll the
/// deadline or run a pre-vote first.
void expect_an_election(World& world, const Cluster& cluster, Term term) {
  const auto has_begun = [&] {
    return std::ranges::any_of(cluster.servers(), [&](NodeId id) {
      return world.is_up(id) && cluster.view(id).term > term;
    });
  };
  EXPECT_TRUE(world.run_until(has_begun, 3 * cluster.config().election_timeout))
      << grading::about(cluster.servers())
      << "no server has entered a new term, although the leader has been down for three "
      << "times election_timeout" << cite("4a.6");
}

GRADED_TEST(Election, ALeaderIsReplaced, 1,
            "when the leader crashes, the remaining majority elects another one in a later term" +
                cite("4a.6")) {
  for (const std::size_t size : {3U, 5U, 7U}) {
    simulate({.options = limited, .runs = 5}, [&](World& world) {
      Cluster cluster(world, size);
      Term last{};
      for (std::size_t up = size; up >= cluster.majority(); --up) {
        const NodeId leader = cluster.wait_for_stable_leader();
        EXPECT_GT(number(cluster.view(leader).term), number(last))
            << about_field(leader, "role") << about_field(leader, "term") << name(leader)
            << " became leader, but not in a later term than its predecessor" << cite("4a.1");
        last = cluster.view(leader).term;

        world.crash(leader);
        expect_no_early_election(world, cluster, last);

        // A wall-clock jump must not delay the election.
        for (const NodeId id : cluster.servers()) world.jump_clock(id, -1h);
        if (up > cluster.majority()) expect_an_election(world, cluster, last);
      }

      // The last crash has left only a minority.
      world.run_for(10s);
      EXPECT_EQ(cluster.leaders().size(), 0U)
          << about_field(cluster.leaders().front(), "role") << name(cluster.leaders().front())
          << " leads, although fewer than a majority are up" << cite("4a.4");
    });
  }
}

GRADED_TEST(Election, ADeposedLeaderStepsDown, 1,
            "an isolated leader steps down when it is reconnected and sees a later term" +
                cite("4a.2")) {
  for (const std::size_t size : {3U, 5U}) {
    simulate({.options = limited, .runs = 5}, [&](World& world) {
      Cluster cluster(world, size);
      const NodeId old = cluster.wait_for_stable_leader();
      const Term term = cluster.view(old).term;

      world.isolate(old);
      const NodeId leader = cluster.wait_for_stable_leader(cluster.others({old}));
      EXPECT_GT(number(cluster.view(leader).term), number(term))
          << about_field(leader, "role") << about_field(leader, "term") << name(leader)
          << " became leader, but not in a later term than the isolated leader" << cite("4a.1");

      world.heal();
      const NodeId last = cluster.wait_for_stable_leader();
      const Citation steps_down = cite("4a.2").as(FailureKind::safety).as_timeout();
      if (const auto stale = grading::without(cluster.leaders(), {last}); !stale.empty()) {
        const NodeId other = stale.front();
        grading::fail(about_field(other, "role") +
                      describe("{} still leads term {}, although it has been connected to {}, the "
                               "leader of term {}, for a second",
                               name(other), number(cluster.view(other).term), name(last),
                               number(cluster.view(last).term)) +
                      steps_down);
      }
      EXPECT_GT(number(cluster.view(old).term), number(term))
          << about_field(old, "term") << name(old)
          << " has not adopted the later term of its successor, " << name(last) << steps_down;
    });
  }
}

}  // namespace
}  // namespace octet::raft::grader
