// Part 3d: leaders that accept writes locally and converge later. Start with this file, which tries
// many topologies, and continue with conflicts (leaders_conflicts_test.cc), duplicates
// (leaders_once_test.cc) and causal order (leaders_causal_test.cc). Throughout, leaders_checker.h
// checks all leaders after every event.

#include "graders/harness/world/audit.h"
#include "graders/stage3-partitioning/multi-leader/leaders_group.h"

/// Tests that the leaders converge in any connected topology (3d.1, 3d.2).
namespace octet::multi_leader::grader {
namespace {

std::vector<Topology> topologies(std::uint64_t seed) {
  return {line(1),
          line(2),
          ring(3),
          line(3),
          star(4),
          mesh(4),
          ring(4),
          star(5),
          random_graph(5, seed),
          mesh(5),
          line(7),
          ring(7),
          star(7),
          random_graph(7, seed)};
}

/// Has every leader write both private and shared keys.
void write_everywhere(World& world, Group& group) {
  for (int round = 0; round < 3; ++round) {
    for (const NodeId id : group.leaders()) {
      group.set(id, "shared");
      group.set(id, "of " + std::to_string(id.value));
      group.set(id, round == 0 ? "" : std::string("\0\xff", 2));
      group.add(id, round == 1 ? std::string("hi\0s", 4) : "hits");
      group.add(id, "shared");
      world.run_for(7ms);
    }
  }
}

GRADED_TEST(MultiLeader, AnyTopology, 3,
            "in any connected topology, a write takes effect immediately at its own leader and "
            "exactly once at every other" +
                cite("3d.1", "3d.2")) {
  for (std::size_t which = 0; which < topologies(0).size(); ++which) {
    simulate(once, [=](World& world) {
      Group group(world, topologies(world.seed()) [which], { .causal = which % 2 == 1 });
      world.run_for(300ms);
      write_everywhere(world, group);
      const std::size_t shared_keys = 3;  // besides one private key per leader
      EXPECT_EQ(group.expect_agreement().values.size(), group.size() + shared_keys)
          << "all leaders must show every key that was written" << cite("3d.1");

      // A very large value is expensive, so we try it in just one topology.
      group.set(group[0], "shared", std::string(which == 3 ? 1'500'000 : 5'000, 'l'));
      group.expect_agreement();

      group.set(group.leaders().back(), "shared", "");
      EXPECT_EQ(group.expect_agreement().values.at("shared"), "")
          << "writing an empty value must replace the value that the leader had seen"
          << cite("3d.3");
    });
  }
}

/// Writes at the first and last leaders while the last is isolated. We crash the first before
/// healing, so that other leaders have to relay its updates.
void diverge_and_reconnect(World& world, Group& group) {
  const NodeId first = group.leaders().front();
  const NodeId last = group.leaders().back();
  world.isolate(last);
  for (int i = 0; i < 120; ++i) {
    group.set(first, "x");
    group.set(last, "y");
    if (i % 6 == 0) {
      group.add(first, "hits");
      group.add(last, "hits");
    }
    world.run_for(2ms);
  }
  world.run_for(2s);

  world.crash(first);
  group.heal();
  group.wait_until_converged(group[1], last);
}

GRADED_TEST(
    MultiLeader, IsolatedLeadersCatchUp, 3,
    "isolated leaders keep accepting writes, and every leader catches up once they reconnect" +
        cite("3d.1")) {
  for (const Topology& topology : {line(3), line(4), ring(5), mesh(4)}) {
    for (const Config& config : {Config{}, Config{.causal = true, .sync_interval = 30ms}}) {
      simulate(once, [=](World& world) {
        Group group(world, topology, config);
        diverge_and_reconnect(world, group);
        const View shown = group.view(group.leaders().back());
        EXPECT_TRUE(shown.values.contains("x") && shown.values.contains("y"))
            << "a leader must get the writes that it has missed" << cite("3d.1");

        world.restart(group.leaders().front());
        group.expect_agreement();
      });
    }
  }
}

/// Drops one update and then keeps both leaders busy, which starves a solution that syncs only when
/// idle.
GRADED_TEST(MultiLeader, BusyLeadersRecoverLostUpdates, 1,
            "a lost update is recovered even while clients keep writing" + cite("3d.1")) {
  simulate(once, [](World& world) {
    Group group(world, line(2));
    world.run_for(330ms);

    world.drop(every_message);
    group.set(group[0], "early");
    world.run_for(1ms);
    group.heal();

    for (int i = 0; i < 40; ++i) {
      for (const NodeId id : group.leaders()) group.set(id, "x");
      world.run_for(30ms);
    }
    EXPECT_TRUE(group.view(group[1]).values.contains("early"))
        << "leader " << mention(group[1])
        << " must learn of a lost update while clients go on writing" << cite("3d.1");
  });
}

/// Builds a backlog of 900 updates, more than a typical batch. If `is_silent`, the second leader
/// has no updates at all and also misses a large value. We avoid Group, whose checker would be slow
/// with this many keys.
void miss_many_updates(World& world, bool is_silent) {
  world.add(4, [] { return grading::audited<make_leader, View>({.neighbors = {23}}); });
  world.add(23, [] { return grading::audited<make_leader, View>({.neighbors = {4}}); });
  world.isolate(4);

  View all;
  for (int i = 0; i < 900; ++i) {
    const Set set{std::to_string(i), std::string(is_silent && i == 898 ? 1'500'000 : 1, 'v')};
    world.input(i % 9 == 0 && !is_silent ? 23 : 4, Input(set));
    all.values[set.key] = set.value;
  }

  const Duration bound = 2 * (3 * Config().sync_interval + 100ms);  // for two leaders (3d.1)
  world.run_for(1s);
  world.heal();
  world.run_for(bound);

  for (const NodeId id : world.ids()) {
    const View view = world.view<View>(id);
    EXPECT_TRUE(view.values == all.values)
        << "leader " << mention(id)
        << " must show all 900 values when it has been connected for 800ms, "
        << "but it shows " << view.values.size() << " values: " << to_string(view)
        << cite("3d.1", "3d.7");
  }
}

/// Two leaders alternate 240 dependent writes while the third is isolated.
GRADED_TEST(MultiLeader, LongCausalChainsCatchUp, 1,
            "in causal mode, a leader quickly catches up on a long chain of dependent writes" +
                cite("3d.1", "3d.4")) {
  simulate(once, [](World& world) {
    Group group(world, line(3), {.causal = true});
    world.isolate(group[2]);
    for (std::size_t i = 0; i < 240; ++i) {
      group.set(group[i % 2], "line " + std::to_string(i % 8));
      group.wait_until_converged(group[0], group[1]);
    }

    group.heal();
    group.expect_agreement();
  });
}

GRADED_TEST(MultiLeader, LargeBacklogsCatchUp, 1,
            "a leader quickly catches up on hundreds of updates, including a very large one" +
                cite("3d.1", "3d.7")) {
  for (const bool is_silent : {false, true}) {
    grading::simulate_untraced(limited, [=](World& world) { miss_many_updates(world, is_silent); });
  }
}

}  // namespace
}  // namespace octet::multi_leader::grader
