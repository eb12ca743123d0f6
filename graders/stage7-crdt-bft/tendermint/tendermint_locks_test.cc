#include <cstddef>
#include <vector>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/tendermint/tendermint_script.h"

/// Tests of the locking rules. See tendermint_script.h for the "AB>C" notation.
namespace octet::tendermint::grader {
namespace {

/// Cuts every link among `nodes` except the links into `one`.
void deliver_to_one(World& world, const std::vector<NodeId>& nodes, NodeId one) {
  for (const NodeId isolated : nodes) {
    for (const NodeId other : nodes) {
      if (isolated != one && isolated != other) world.cut_one_way(other, isolated);
    }
  }
}

/// Tries to let `one` alone commit a block, while `faulty` uses sybils to push a different block on
/// the two replicas that helped.
void propose_with_sybils(World& world, Cluster& cluster, NodeId one, NodeId faulty, Duration when) {
  const std::vector<NodeId> others = cluster.without({one, faulty});
  const std::vector<NodeId> sybils = cluster.add_sybils(faulty, others);

  // 1. The sybils work on a rival block, while the real round runs for `when`.
  world.partition({sybils, {sybils[0], others[0], others[1]}, cluster.without({faulty})});
  for (const NodeId id : world.ids()) cluster.submit(id);
  world.run_for(when);

  // 2. Only `one` receives what comes next. Then we isolate it and reconnect the other two.
  deliver_to_one(world, cluster.replicas(), one);
  world.run_for(2 * latency);
  world.isolate(one);
  world.heal_one_way(others[0], others[1]);
  world.heal_one_way(others[1], others[0]);
  world.run_for(1s);

  for (const NodeId id : sybils) world.crash(id);
  world.heal();
}

/// Runs the script with each replica as A, and then crashes C and its twin so that progress
/// requires all correct replicas.
void run_script(const std::vector<Round>& rounds) {
  Scenarios scenarios;
  for (std::size_t first = 0; first < 4; ++first) {
    scenarios.emplace_back([&rounds, first](World& world) {
      Cluster cluster(world, part, /*size=*/4);
      std::vector<NodeId> nodes = rotated(cluster, first);
      const NodeId faulty = nodes[2];                // C in the script
      const NodeId twin = cluster.add_twin(faulty);  // c
      nodes.push_back(twin);
      watch_votes(world, cluster);

      // The timeouts grow with each round, so a longer script needs much more time to play out.
      constexpr std::size_t max_short_script_rounds = 3;
      const Duration script_time = rounds.size() > max_short_script_rounds ? 6s : 1500ms;
      const Script script(world, cluster, nodes, rounds);
      world.run_for(script_time);

      world.crash(faulty);
      world.crash(twin);
      world.heal();
      cluster.expect_progress();
    });
  }
  simulate_each(fixed_latency, scenarios);
}

// In the first round, A proposes x.
constexpr Round b_commits_x = {"A>BD", "ABD>ABD ACD>C", "ABD>B ACD>ACD"};
constexpr Round a_and_twin_lock_x = {"A>Bc", "ABc>Ac ABD>B ACD>CD", "ABCDc>ABCDc"};
constexpr Round twin_locks_x = {"A>Bc", "ABc>c ABD>AB ACD>CD", "ABCDc>ABCDc"};
// In the second round, B proposes y, unless it has committed x.
constexpr Round nobody_proposes = {"", "ACD>ACD", "ACD>ACD"};
constexpr Round b_locks_y = {"B>ACDc", "BCD>BC ABD>ADc", "ABD>ABD"};
constexpr Round a_and_b_lock_y = {"B>ACDc", "BCD>ABC AB>Dc", ""};
constexpr Round b_commits_y = {"B>ACDc", "BCD>ABC AB>Dc", "ABC>B ADc>ADc"};
// In the third round, the Byzantine node proposes. Only its twin has 2f + 1 prevotes for x.
constexpr Round faulty_proposes_z = {"C>AD", "ACD>ACD", "ACD>ACD"};
constexpr Round twin_proposes_x = {"c>AD", "ADc>ADc", "ADc>ADc", "c>AD"};
constexpr Round proposal_is_lost = {"", "ABCDc>ABCDc", "ABCDc>ABCDc"};

GRADED_TEST(Tendermint, OnlyOneHasCommitted, 2,
            "a replica that has helped to commit a block does not vote for a different one" +
                cite("7i.3")) {
  grading::expect_marks({"a locked replica prevotes"});
  Scenarios scenarios;
  for (std::size_t one = 0; one < 4; ++one) {
    for (std::size_t faulty = 0; faulty < 4; ++faulty) {
      if (faulty == one) continue;
      for (Duration when = latency / 2; when < 5 * latency; when += latency) {
        scenarios.emplace_back([=](World& world) {
          Cluster cluster(world, part, /*size=*/4);
          propose_with_sybils(world, cluster, cluster[one], cluster[faulty], when);
          cluster.expect_progress();
        });
      }
    }
  }

  run_script({b_commits_x, nobody_proposes, faulty_proposes_z});
  simulate_each(fixed_latency, scenarios);
}

GRADED_TEST(Tendermint, TheNewerLockWins, 1,
            "a replica keeps its latest lock, even if a proposal shows 2f + 1 older prevotes for "
            "another block" +
                cite("7i.3")) {
  run_script({a_and_twin_lock_x, b_commits_y, twin_proposes_x});
  run_script({twin_locks_x, b_commits_y, twin_proposes_x});
}

/// Tries to unlock correct replicas with a proposal justified by forged prevotes.
void forge_prevotes(World& world, Cluster& cluster, NodeId one, NodeId faulty) {
  const std::vector<NodeId> others = cluster.without({one, faulty});
  const std::vector<NodeId> sybils = cluster.add_sybils(faulty, {one, others[0], others[1]});
  const NodeId sybil = sybils[0];
  const NodeId late = sybils[1];

  // 1. One sybil misses the proposal, so that `sybil` alone sees 2f + 1 prevotes for a rival block.
  world.crash(faulty);
  world.partition({sybils, cluster.replicas()});
  for (const NodeId id : sybils) {
    world.cut_one_way(sybil, id);
    world.cut_one_way(id, late);
  }
  for (const NodeId id : world.ids()) cluster.submit(id);

  // 2. With the real precommits in flight, let `one` alone commit, and isolate it.
  world.run_for(5 * latency / 2);
  deliver_to_one(world, cluster.replicas(), one);
  world.run_for(2 * latency);
  world.isolate(one);
  world.heal_one_way(others[0], others[1]);
  world.heal_one_way(others[1], others[0]);

  // 3. Reconnect the late sybil after its 100 ms timeout, allowing the sybils to change rounds.
  world.run_for(6 * latency);
  world.heal_one_way(sybils[2], late);
  world.heal_one_way(sybils[3], late);

  // 4. Let the locked replicas hear `sybil`, which will propose the rival block in a later round.
  world.run_for(15 * latency);
  for (const NodeId id : world.ids()) {
    if (id != one) world.heal_one_way(sybil, id);
  }
  world.run_for(1s);

  for (const NodeId id : sybils) world.crash(id);
  world.heal();
}

GRADED_TEST(Tendermint, ForgedPrevotes, 1,
            "a locked replica verifies the 2f + 1 prevotes that a proposal claims" + cite("7i.3")) {
  Scenarios scenarios;
  for (std::size_t one = 0; one < 4; ++one) {
    for (std::size_t faulty = 0; faulty < 4; ++faulty) {
      if (faulty == one) continue;
      scenarios.emplace_back([=](World& world) {
        Cluster cluster(world, part, /*size=*/4);
        forge_prevotes(world, cluster, cluster[one], cluster[faulty]);
        cluster.expect_progress();
      });
    }
  }
  simulate_each(fixed_latency, scenarios);
}

/// D commits x, after which only A's lock prevents the others from committing a different block. We
/// make the second round fail in several ways, and the lock has to survive all of them.
GRADED_TEST(Tendermint, ALockSurvivesFailedRounds, 1,
            "timeouts, nil votes and new rounds do not release a lock" + cite("7i.3")) {
  constexpr Round d_commits_x = {"A>Dc", "ADc>ADc ABC>BC", "ADc>D ABC>ABC"};
  constexpr Round faulty_proposes_to_a = {"C>AB", "ABC>ABC", "ABC>ABC"};

  for (const char* const proposal : {"", "B>C", "B>AC"}) {
    for (const char* const precommits : {"ABC>ABC", "ABC>BC"}) {
      run_script({d_commits_x, {proposal, "ABC>ABC", precommits}, faulty_proposes_to_a});
    }
  }
}

/// A locks x twice. The twin has the prevotes for y from the round in between.
GRADED_TEST(Tendermint, LockingAgain, 1,
            "precommitting the locked block again updates the round of the lock" + cite("7i.3")) {
  constexpr Round a_locks_x = {"C>AB", "ABC>AC ABD>BDc", "ABD>ABCDc"};
  constexpr Round twin_locks_y = {"D>Bc", "BDc>c ABD>ABCD", "ABD>ABCDc"};
  constexpr Round b_commits_x_late = {"A>BC", "ABC>ABC ACD>Dc", "ABC>B ACD>ACDc", "A>B"};
  constexpr Round b_is_gone = {"", "ACD>ACDc", "ACD>ACDc"};
  constexpr Round twin_proposes_y = twin_proposes_x;

  run_script({proposal_is_lost, proposal_is_lost, a_locks_x, twin_locks_y, b_commits_x_late,
              b_is_gone, twin_proposes_y});
}

/// Tries to leave the first two replicas locked on different blocks. The last replica is Byzantine.
void lock_different_blocks(World& world, Cluster& cluster, const std::vector<NodeId>& replicas,
                           Duration when) {
  const NodeId faulty = replicas[3];
  const NodeId twin = cluster.add_twin(faulty);

  // 1. Deliver the first round's prevotes, in flight at 1.5 latencies, to replicas[0] alone.
  world.isolate(replicas[2]);
  world.isolate(twin);
  for (const NodeId id : world.ids()) cluster.submit(id);
  world.run_for(3 * latency / 2);
  deliver_to_one(world, world.ids(), replicas[0]);

  // 2. Swap in the twin, which has not voted, and deliver later prevotes to replicas[1] alone.
  //    Callers sweep `when` because the timing depends on the solution.
  world.run_for(latency);
  world.heal();
  world.isolate(replicas[0]);
  world.isolate(faulty);
  world.run_for(when);
  deliver_to_one(world, world.ids(), replicas[1]);

  // 3. Crash the Byzantine node, so that a quorum requires both locked replicas.
  world.run_for(latency);
  world.crash(faulty);
  world.crash(twin);
  world.heal();
}

GRADED_TEST(Tendermint, DifferentLocks, 3,
            "replicas that have locked different blocks still reach agreement" +
                cite("7i.2", "7i.4")) {
  Scenarios scenarios;
  for (std::size_t first = 0; first < 4; ++first) {
    // We sweep the period in which the second round's prevotes are likely to be in flight.
    for (Duration when = 250ms; when < 330ms; when += latency / 2) {
      scenarios.emplace_back([=](World& world) {
        Cluster cluster(world, part, /*size=*/4);
        lock_different_blocks(world, cluster, rotated(cluster, first), when);
        cluster.expect_progress();
      });
    }
  }

  run_script({a_and_twin_lock_x, b_locks_y});
  run_script({a_and_twin_lock_x, a_and_b_lock_y});
  simulate_each(fixed_latency, scenarios);
}

void allow_links_to(World& world, NodeId receiver, const std::vector<NodeId>& senders) {
  for (const NodeId id : senders) world.heal_one_way(id, receiver);
}

/// Adds a sybil of `faulty` that is several rounds ahead. Its votes allow two correct replicas to
/// advance through the rounds without a third, although they never get 2f + 1 matching votes.
NodeId run_ahead(World& world, Cluster& cluster, NodeId faulty) {
  const std::vector<NodeId> others = cluster.without({faulty});
  const std::vector<NodeId> sybils = cluster.add_sybils(faulty, {others[0], others[1]});

  // The sybils' messages are so slow that each of their rounds times out.
  world.partition({sybils});
  world.delay(every_message, 600ms);
  for (const NodeId id : sybils) cluster.submit(id);
  world.run_for(10s - 1ms);  // stop just before the sybil's next gossip

  world.crash(sybils[1]);
  world.crash(sybils[2]);
  world.heal();
  return sybils[0];
}

/// Gives one block three precommits split between rounds 1 and 3, while round 2's block is
/// committed in round 4. The replicas propose in the given order, and the last is Byzantine. In
/// each round, two replicas prevote, and a replica has to hear both to precommit.
void precommit_in_two_rounds(World& world, Cluster& cluster, const std::vector<NodeId>& replicas) {
  const NodeId first = replicas[0];
  const NodeId second = replicas[1];
  const NodeId third = replicas[2];
  const NodeId faulty = replicas[3];
  const NodeId twin = cluster.add_twin(faulty);
  const NodeId ahead = run_ahead(world, cluster, faulty);

  // Round 1: `third` and `faulty` hear both prevotes, and precommit the block of `first`.
  world.partition({{first, second}});
  for (const NodeId id : {first, second, third}) allow_links_to(world, id, {ahead});
  allow_links_to(world, third, {first, second});
  allow_links_to(world, faulty, {first, third});
  cluster.submit(first);
  world.run_for(50ms);

  // We hold back the precommit of `faulty` and wait for the round to time out.
  world.isolate(faulty);
  world.run_for(200ms);

  // Round 2: the twin hears the prevotes for the block of `second`. Stop shortly before round 3.
  allow_links_to(world, twin, {first, second});
  world.run_for(300ms);

  // Round 3: `third` proposes the first block again, and `second` hears both prevotes for it.
  world.heal();
  world.partition({{first, third}});
  for (const NodeId id : {second, twin}) allow_links_to(world, id, {first, third});
  world.run_for(200ms);

  // Round 4: `faulty` resends the precommits of round 1, which `second` must not add to its own.
  // Meanwhile, the twin leads the other two to commit the block of round 2.
  allow_links_to(world, second, {faulty});
  for (const NodeId id : {first, third}) allow_links_to(world, id, {twin});
  world.run_for(1s);

  world.crash(faulty);
  world.crash(twin);
  world.crash(ahead);
  world.heal();
}

GRADED_TEST(Tendermint, PrecommitsFromDifferentRounds, 1,
            "precommits from different rounds do not add up to a commit" + cite("7i.2")) {
  Scenarios scenarios;
  for (std::size_t first = 0; first < 4; ++first) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, part, /*size=*/4);
      precommit_in_two_rounds(world, cluster, rotated(cluster, first));
      cluster.expect_progress();
    });
  }
  simulate_each(fixed_latency, scenarios);
}

}  // namespace
}  // namespace octet::tendermint::grader
