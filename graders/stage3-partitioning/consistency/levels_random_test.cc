#include <fmt/format.h>

#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage3-partitioning/consistency/causal_sessions.h"
#include "graders/stage3-partitioning/consistency/strong_history.h"
#include "graders/stage3-partitioning/quorums/store_load.h"
#include "graders/stage3-partitioning/repair/repairs.h"

/// Mixes all consistency levels under random faults (3g.1 to 3g.3).
namespace octet::store::grader {
namespace {

// Each level writes a separate set of keys.
const Values strong_keys = {"s0", "s1"};
const Values causal_keys = {"c0", "c1", "c2"};
constexpr std::size_t active_sessions = 4;

/// Issues a random causal request, occasionally from a new or cloned session.
void causal_request(CausalSessions& sessions, NodeId at, const std::string& key, Random& random) {
  // Of 16 requests, ten are reads, five are writes and one is a deletion.
  const std::uint64_t kind = random.below(16);
  const bool is_write = kind >= 8 && kind < 13;
  const bool is_deletion = kind == 13;
  const bool opens_a_session = kind == 14;
  const bool clones_a_session = kind == 15;

  CausalSessions::Id session = sessions.sessions() - 1 - random.below(active_sessions);
  if (opens_a_session) session = sessions.open();
  if (clones_a_session || !sessions.is_idle(session)) session = sessions.copy_of(session);

  if (is_write) {
    sessions.put(session, at, key, std::to_string(random.next()));
  } else if (is_deletion) {
    sessions.del(session, at, key);
  } else {
    sessions.get(session, at, key);
  }
}

/// Checks that reads match the converged replicas. Sloppy reads are allowed to be empty, because a
/// fallback without the key might respond.
void expect_equal_reads(RandomStore& store, CausalSessions& sessions) {
  for (const std::string& key : causal_keys) {
    const NodeId owner = owners_of(store.latest_map(), key).front();
    const Values held = local_values(store, owner, key);
    for (CausalSessions::Id id = sessions.sessions() - active_sessions; id < sessions.sessions();
         ++id) {
      const NodeId node = store.nodes()[id % store.nodes().size()];
      const Values shown = store.expect_got(sessions.get(id, node, key)).values;
      if (shown.empty() && store.config().sloppy) continue;
      EXPECT_EQ(shown, held) << "a causal read must return what all replicas hold" << cite("3g.3");
    }

    store.read(owner, key, Level::strong);  // must return at most one sibling
  }
}

void mix_levels_with_faults(World& world, bool draws_workload) {
  const grading::DrawnWorkload drawn(world.seed(), {.age = 127, .burst = 7, .keys = 31});
  Setup setup = random_setup(world, /*sloppy=*/world.seed() % 2 == 0, /*repair_interval=*/5s);
  if (world.seed() % 5 > 0) setup.reads = setup.writes = 1;

  RandomStore store(world, setup);
  const StrongHistory history(store);
  CausalSessions sessions(store);
  for (std::size_t i = 0; i < active_sessions; ++i) sessions.open();

  const bool moves = world.seed() % 3 == 0;
  Nemesis nemesis = store.nemesis(moves);

  const auto strong = [&](NodeId at, Random& random) {
    const std::string key = one_of(random, strong_keys);
    if (one_in(random, 2)) {
      store.get(at, key, Level::strong);
    } else {
      store.random_write(at, key, Level::strong);
    }
  };

  const auto causal = [&](NodeId at, Random& random) {
    const bool is_drawn = draws_workload && !one_in(random, 4);
    const std::string key = is_drawn ? "c" + drawn.key(random) : one_of(random, causal_keys);
    causal_request(sessions, at, key, random);
  };
  const auto weak_read = [&](NodeId at, Random& random) {
    const Values& keys = one_in(random, 2) ? strong_keys : causal_keys;
    store.get(at, one_of(random, keys));
  };
  nemesis.workload = {strong, causal, causal, weak_read, nemesis.workload.front()};

  nemesis.is_quorum = [&](const std::vector<NodeId>& healthy) {
    return moves ? healthy == store.nodes()
                 : 2 * without(store.owners("s0"), healthy).size() < setup.replicas;
  };
  nemesis.expect_progress = [&](const std::vector<NodeId>& healthy) {
    if (healthy == store.nodes()) {
      store.settle();
    } else {
      mark("a bare majority must serve strong requests");
    }
    store.read(healthy.front(), "s0", Level::strong);
    store.expect_stored(store.random_write(healthy.back(), "s0", Level::strong));
  };

  if (draws_workload) {
    run_nemesis(world, nemesis, drawn);
  } else {
    run_nemesis(world, nemesis);
  }

  wait_for_handoff(store);
  wait_until_equal(store);
  expect_equal_reads(store, sessions);
}

GRADED_TEST(Levels, RandomFaults, 5,
            "under random faults, strong requests stay linearizable and sessions stay causal, and "
            "afterward all replicas converge" +
                cite("3g.1", "3g.2", "3g.3")) {
  grading::expect_marks({"a bare majority must serve strong requests", "a write ends as Unknown"});
  simulate({.runs = 90},
           [](World& world) { mix_levels_with_faults(world, /*draws_workload=*/false); });
  simulate({.runs = 15},
           [](World& world) { mix_levels_with_faults(world, /*draws_workload=*/true); });
}

}  // namespace
}  // namespace octet::store::grader
