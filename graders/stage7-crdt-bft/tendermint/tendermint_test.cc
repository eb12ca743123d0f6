// Part 7i: Byzantine consensus on one block at a time. Start with this file, followed by
// tendermint_locks_test.cc, which scripts rounds that tempt a replica to abandon a lock. Every
// commit is checked by ../byzantine/chain_cluster.h.

#include <cstddef>
#include <ranges>
#include <vector>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/tendermint/tendermint_script.h"

namespace octet::tendermint::grader {
namespace {

GRADED_TEST(Tendermint, Agreement, 5,
            "all replicas commit each command once, in the same order, and only with a quorum" +
                cite("7i.1", "7i.2", "7i.4")) {
  for (const std::size_t size : {1U, 4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, part, size);
      cluster.submit(cluster[0]);
      cluster.expect_agreement();
      cluster.expect_steady_progress();
      if (size > 1) cluster.expect_no_commit_without_quorum();
    });
  }
}

GRADED_TEST(
    Tendermint, Equivocation, 1,
    "a proposer that sends different blocks to different replicas cannot make them disagree" +
        cite("7i.2")) {
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, part, size);
      cluster.equivocate();
      cluster.expect_progress();
    });
  }
}

GRADED_TEST(Tendermint, AStallingReplica, 1,
            "a Byzantine replica cannot prevent progress by repeating old messages" +
                cite("7i.4")) {
  run_stalling_scenarios(part);
}

GRADED_TEST(Tendermint, AFastCensor, 1,
            "a Byzantine proposer cannot censor a command by keeping the timeouts short" +
                cite("7i.4")) {
  // Rule 7i.4 promises progress if messages take less than a quarter of max_view_timeout.
  run_censorship_scenarios(part, /*max_delay=*/Config().max_view_timeout / 4);
}

void run_with_nemesis(World& world, Adversary adversary) {
  Random random(world.seed(), "setup");
  const std::size_t size = one_in(random, 30) ? 7 : 4;
  Cluster cluster(world, part, size, one_of<Duration>(random, {10ms, 20ms, 50ms}));
  watch_votes(world, cluster);

  grading::Nemesis nemesis = cluster.add_adversary(adversary, /*leader=*/random.below(4), random);
  nemesis.phase = [&](NodeId id) { return world.view<View>(id).leader.value; };

  if (adversary == Adversary::twins) {  // drop 75%, since gossip would mask lighter loss
    world.drop([&](const sim::Envelope&) { return !one_in(random, 4); });
    for (int i = 0; i < 8; ++i) {
      cluster.submit(one_of(random, nemesis.nodes));
      world.run_for(5 * nemesis.timeout);
    }
    world.heal();
  }

  cluster.run_nemesis(nemesis);
}

GRADED_TEST(Tendermint, ByzantineAndRandomFaults, 2,
            "replicas agree and make progress despite twins, message loss and pauses" +
                cite("7i.1", "7i.2", "7i.3", "7i.4")) {
  grading::expect_marks({"a vote after two failed rounds"});
  simulate({.options = limited, .runs = 40}, run_with_nemesis, Adversary::twins);
}

GRADED_TEST(
    Tendermint, ForgedMessages, 1,
    "f replicas that alter their messages can neither make the others disagree nor stop them" +
        cite("7i.1", "7i.2", "7i.3", "7i.4")) {
  simulate({.options = fixed_latency, .runs = 40}, run_with_nemesis, Adversary::forgers);
}

GRADED_TEST(Tendermint, AnEclipsedReplica, 1,
            "a replica that hears only from a Byzantine replica still follows the voting rules" +
                cite("7i.2", "7i.3")) {
  simulate({.options = fixed_latency, .runs = 50}, [](World& world) {
    Cluster cluster(world, part, /*size=*/4);
    watch_votes(world, cluster);
    cluster.eclipse();
  });
}

GRADED_TEST(Tendermint, ASlowNetwork, 1,
            "replicas wait longer in each round until the timeout is long enough for the network" +
                cite("7i.4")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, part, /*size=*/4);
    world.delay(every_message, 290ms);  // 300 ms in all, or three times the initial timeout
    cluster.expect_progress();
  });
}

GRADED_TEST(Tendermint, AReplicaMissesManyRounds, 1,
            "a replica that is many rounds behind promptly joins f + 1 others that are ahead" +
                cite("7i.4")) {
  Scenarios scenarios;
  for (std::size_t late = 0; late < 4; ++late) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, part, /*size=*/4, /*view_timeout=*/400ms);

      world.isolate(cluster[late]);
      world.delay(every_message, 2s);  // longer than any timeout
      cluster.submit_to_all();
      world.run_for(150s + late * 2s);  // stop in a different step in each scenario

      world.crash(cluster[(late + 1) % 4]);
      world.heal();
      cluster.expect_progress();
    });
  }
  simulate_each(fixed_latency, scenarios);
}

/// Drops the proposals of 32 rounds and then crashes the current proposer.
void lose_proposals(World& world, Cluster& cluster, const std::vector<NodeId>& replicas) {
  constexpr std::size_t lost_rounds = 32;
  const Round lost = {.prevotes = "ABCD>ABCD", .precommits = "ABCD>ABCD"};
  const Script script(world, cluster, replicas, std::vector<Round>(lost_rounds, lost));

  // A design that the script can't follow may never reach the last round, so we limit the wait.
  constexpr std::uint64_t max_events = 80'000;
  constexpr Duration max_wait = 4000s;
  world.run_until([&] { return script.round() == lost_rounds || world.events() > max_events; },
                  max_wait);
  world.run_for(latency);

  world.crash(replicas[script.round() % 4]);
  world.heal();
}

GRADED_TEST(Tendermint, TimeoutsAreCapped, 1,
            "timeouts stop growing at `max_view_timeout`, however many rounds fail" +
                cite("7i.4")) {
  Scenarios scenarios;
  for (std::size_t first = 0; first < 4; ++first) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, part, /*size=*/4, Config().max_view_timeout);
      lose_proposals(world, cluster, rotated(cluster, first));
      cluster.expect_progress();
    });
  }
  simulate_each(fixed_latency, scenarios);
}

/// Has `faulty` run 2f + 1 sybils whose timeouts are too short to agree, so that it changes rounds
/// faster than the correct replicas can exchange messages.
void skip_rounds(World& world, Cluster& cluster, NodeId faulty) {
  std::vector<NodeId> roles = cluster.without({faulty});
  roles.push_back(faulty);
  std::vector<NodeId> sybils;
  const auto max_faulty = std::ssize(roles) / 3;
  for (const NodeId role : roles | std::views::drop(max_faulty)) {
    Config short_timeouts = cluster.config(role);
    short_timeouts.view_timeout = short_timeouts.max_view_timeout = latency / 2;
    sybils.push_back(cluster.add_sybil(faulty, role, short_timeouts));
  }

  world.crash(faulty);
  world.cut_off(sybils);
  for (const NodeId sybil : sybils) cluster.submit(sybil);
  for (const NodeId id : cluster.replicas()) {
    world.heal_one_way(sybils.back(), id);
    world.delay(sent_by(id), 4 * latency);
  }
}

GRADED_TEST(Tendermint, ByzantineReplicasRunAhead, 1,
            "f replicas that race through the rounds cannot pull the others along" + cite("7i.4")) {
  Scenarios scenarios;
  for (const std::size_t size : {4U, 7U}) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, part, size);
      for (std::size_t i = size - cluster.max_faulty(); i < size; ++i) {
        skip_rounds(world, cluster, cluster[i]);
      }
      cluster.expect_progress();
    });
  }
  simulate_each(fixed_latency, scenarios);
}

GRADED_TEST(Tendermint, AnIsolatedReplicaWaits, 1,
            "an isolated replica does not advance through the rounds on its own" + cite("7i.4")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, part, /*size=*/4, Config().max_view_timeout);
    world.isolate(cluster[0]);
    world.crash(cluster[1]);
    cluster.submit(cluster[0]);
    world.run_for(300s);
    world.heal();
    cluster.expect_progress();
  });
}

GRADED_TEST(Tendermint, AReplicaCatchesUp, 1,
            "a replica receives the blocks that it has missed, and can then replace a crashed one "
            "in the quorum" +
                cite("7i.4")) {
  run_catch_up_scenarios(part);
}

}  // namespace
}  // namespace octet::tendermint::grader
