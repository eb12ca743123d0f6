#include <fmt/format.h>

#include "graders/stage3-partitioning/consistency/two_sides.h"
#include "graders/stage3-partitioning/quorums/store_load.h"

/// Tests that a session's causal history remains visible to it (3g.2).
namespace octet::store::grader {
namespace {

/// Writes the "old" values and waits for them to reach both sides.
void write_old(TwoSides& sides) {
  const Id writer = sides.sessions.open();
  for (const std::string key : {"x", "y", "z"})
    sides.write(writer, sides.near_node, key, "old " + key);
  sides.world.run_for(sides.store.repair_bound());
}

/// Heals the partition and checks that every session can read every key at every node.
void heal_and_verify(TwoSides& sides) {
  sides.world.heal();
  sides.world.run_for(sides.store.repair_bound());
  for (Id session = 0; session < sides.sessions.sessions(); ++session) {
    for (const NodeId node : sides.store.nodes()) {
      for (const char* key : {"x", "y", "z"}) sides.read(session, node, key);
    }
  }
}

void play_on_two_sides(World& world, void (*scenario)(TwoSides&)) {
  TwoSides sides(world);
  write_old(sides);
  sides.partition();
  scenario(sides);
  heal_and_verify(sides);
}

/// Replaces x on the near side only and returns the writer's session.
Id write_x(TwoSides& sides) {
  const Id writer = sides.sessions.open();
  sides.read(writer, sides.near_node, "x");
  sides.write(writer, sides.near_node, "x", "new x");
  return writer;
}

/// Reads y at `node` and then tries x on the far side, using both a fresh session and one that has
/// already read the old x.
void read_y_and_then_x(TwoSides& sides, NodeId node) {
  for (const bool knows_x : {false, true}) {
    const Id reader = sides.sessions.open();
    if (knows_x) sides.read(reader, sides.far_node, "x");
    sides.read(reader, node, "y");
    sides.try_to_read(reader, sides.far_node, "x");
  }
}

/// Makes a value depend on a sibling that the writer has seen but not replaced.
void depends_on_its_own_key(TwoSides& sides) {
  sides.write(write_x(sides), sides.far_node, "x", "x, after the new x");
  const Id reader = sides.sessions.open();
  for (int time = 0; time < 2; ++time) sides.try_to_read(reader, sides.far_node, "x");
}

GRADED_TEST(Causal, DependenciesWithinAKey, 1,
            "a value can depend on a sibling of the same key" + cite("3g.2")) {
  simulate({}, play_on_two_sides, depends_on_its_own_key);
}

/// Makes a session touch three keys followed by 300 more. Because "x" sorts first and "zz" last,
/// evicting from either end of a sorted map loses one of the three.
void many_other_keys(TwoSides& sides) {
  sides.write(write_x(sides), sides.near_node, "y", "y, after x");
  const Id reader = sides.sessions.open();
  sides.read(reader, sides.near_node, "y");
  sides.write(reader, sides.near_node, "zz", "own zz");

  const Id other = sides.sessions.open();
  for (int i = 0; i < 150; ++i) {
    sides.write(other, sides.far_node, fmt::format("z {}", i), "some value");
    sides.read(reader, sides.far_node, fmt::format("z {}", i));
    sides.write(reader, sides.far_node, fmt::format("z own {}", i), "some value");
  }

  grading::log_step(fmt::format("session {} has seen 300 other keys since x, y and zz", reader));
  for (const char* key : {"x", "y", "zz"}) sides.try_to_read(reader, sides.far_node, key);
}

GRADED_TEST(Causal, SessionsRememberManyKeys, 1,
            "a session still remembers a key after it has seen 300 others" + cite("3g.2")) {
  grading::simulate_untraced({.max_events = 1'000'000},
                             [](World& world) { play_on_two_sides(world, many_other_keys); });
}

void build_dependency_chain(TwoSides& sides) {
  write_x(sides);

  const Id second = sides.sessions.open();
  sides.read(second, sides.near_node, "x");
  sides.write(second, sides.near_node, "y", "y, after x");

  const Id third = sides.sessions.open();
  sides.read(third, sides.near_node, "y");
  sides.write(third, sides.far_node, "z", "z, after y");

  const Id fourth = sides.sessions.open();
  sides.read(fourth, sides.far_node, "z");
  sides.try_to_read(sides.sessions.copy_of(fourth), sides.far_node, "y");
  sides.try_to_read(fourth, sides.far_node, "x");
}

GRADED_TEST(Causal, DependenciesAreTransitive, 2,
            "a session depends on everything that the values it has read depend on, directly or "
            "indirectly" +
                cite("3g.2")) {
  simulate({}, play_on_two_sides, build_dependency_chain);
}

void a_deletion(TwoSides& sides) {
  const Id watcher = sides.sessions.open();
  sides.read(watcher, sides.far_node, "x");

  const Id writer = sides.sessions.open();
  sides.read(writer, sides.near_node, "x");
  sides.remove(writer, sides.near_node, "x");
  sides.write(writer, sides.far_node, "y", "y, after x is gone");
  sides.try_to_read(writer, sides.far_node, "x");
  read_y_and_then_x(sides, sides.far_node);

  EXPECT_EQ(sides.read(watcher, sides.near_node, "x").values, Values())
      << "a causal read must return no value once the replicas it reads have the deletion"
      << cite("3g.2");
  sides.try_to_read(watcher, sides.far_node, "x");
}

GRADED_TEST(Causal, SessionsRememberDeletions, 1,
            "a session that has made or seen a deletion never reads the deleted value again" +
                cite("3g.2")) {
  simulate({}, play_on_two_sides, a_deletion);
}

/// Observing the deletion of x makes the reader depend on the new z, which the far side doesn't
/// have.
void delete_with_dependency(TwoSides& sides) {
  const Id reader = sides.sessions.open();
  sides.read(reader, sides.far_node, "x");

  const Id writer = sides.sessions.open();
  sides.read(writer, sides.near_node, "z");
  sides.write(writer, sides.near_node, "z", "new z");
  sides.read(writer, sides.far_node, "x");
  sides.remove(writer, sides.far_node, "x");

  sides.world.run_for(sides.store.repair_bound());
  sides.try_to_read(reader, sides.far_node, "x");
  sides.try_to_read(reader, sides.far_node, "z");
}

GRADED_TEST(Causal, DeletionsHaveDependencies, 1,
            "a session that sees a deletion inherits the dependencies of that deletion" +
                cite("3g.2")) {
  simulate({}, play_on_two_sides, delete_with_dependency);
}

/// Reads y from a replica that was down during the write and received it via anti-entropy.
void repair_by_anti_entropy(TwoSides& sides) {
  const NodeId away = sides.far.at(1);
  sides.world.crash(away);
  sides.write(write_x(sides), sides.far_node, "y", "y, after x");

  sides.world.restart(away);
  sides.world.run_for(sides.store.repair_bound());
  sides.world.crash(sides.far.at(0));
  read_y_and_then_x(sides, sides.far_node);
  sides.world.restart(sides.far.at(0));
}

GRADED_TEST(Causal, AntiEntropyKeepsDependencies, 1,
            "a version keeps its dependencies when anti-entropy transfers it" + cite("3g.2")) {
  simulate({}, play_on_two_sides, repair_by_anti_entropy);
}

/// Reads y from a replica that was down during the write and was repaired by an eventual read.
void repair_by_a_read(TwoSides& sides) {
  const NodeId away = sides.far.at(1);
  sides.world.crash(away);
  sides.write(write_x(sides), sides.far_node, "y", "y, after x");

  sides.world.restart(away);
  sides.store.read(sides.far_node, "y");
  sides.world.run_for(sides.store.request_bound());
  sides.world.crash(sides.far.at(0));
  read_y_and_then_x(sides, sides.far_node);
  sides.world.restart(sides.far.at(0));
}

GRADED_TEST(Causal, ReadRepairKeepsDependencies, 1,
            "a version keeps its dependencies when read repair transfers it" + cite("3g.2")) {
  simulate({}, play_on_two_sides, repair_by_a_read);
}

void restart_the_far_side(TwoSides& sides) {
  sides.write(write_x(sides), sides.far_node, "y", "y, after x");

  sides.world.run_for(sides.store.repair_bound());
  for (const NodeId node : sides.far) {
    sides.world.crash(node);
    sides.world.restart(node);
  }
  sides.world.run_for(sides.store.repair_bound());
  read_y_and_then_x(sides, sides.far_node);
}

GRADED_TEST(Causal, RestartsKeepDependencies, 1,
            "a version keeps its dependencies when all replicas that have it restart" +
                cite("3g.2")) {
  simulate({}, play_on_two_sides, restart_the_far_side);
}

std::string key_with_same_owners(const StoreCluster& store, const std::string& key) {
  for (int i = 0;; ++i) {
    const std::string other = fmt::format("{}", i);
    if (store.owners(other) == store.owners(key)) return other;
  }
}

/// Writes y while the far side's owners are down, so that the dependency on x has to survive in a
/// hint. We read y once from the fallback and once after the handoff.
void fallbacks(World& world) {
  StoreCluster store(world, {.nodes = 5, .partitions = 3, .reads = 1, .writes = 1, .sloppy = true});
  CausalSessions sessions(store);
  const std::vector<NodeId> owners = store.owners("x");
  const NodeId near_node = store.others("x").front();
  const NodeId far_node = store.others("x").back();
  const std::string y = key_with_same_owners(store, "x");

  const Id writer = sessions.open();
  store.expect_stored(sessions.put(writer, near_node, "x", "old x"));
  world.run_for(store.repair_bound());

  cut(world, {owners[0], near_node}, {owners[1], owners[2], far_node});
  store.expect_got(sessions.get(writer, near_node, "x"));
  store.expect_stored(sessions.put(writer, near_node, "x", "new x"));

  for (const NodeId away : {owners[1], owners[2]}) world.crash(away);
  store.expect_stored(sessions.put(writer, far_node, y, "y, after x"));
  const Id reader = sessions.open();
  store.expect_got(sessions.get(reader, far_node, y));

  for (const NodeId back : {owners[1], owners[2]}) world.restart(back);
  world.run_for(store.repair_bound());

  const Id second = sessions.open();
  store.expect_got(sessions.get(second, far_node, y));
  for (const Id session : {reader, second}) store.wait(sessions.get(session, far_node, "x"));
}

/// Three sessions use three keys, with most requests reaching a single replica so that the replicas
/// diverge. With strict quorums, a read that reaches all owners has to succeed.
GRADED_TEST(Causal, SessionGuarantees, 4,
            "as sessions roam across network partitions, a causal read never returns less than its "
            "session has seen or depends on" +
                cite("3g.2")) {
  simulate({.runs = 30}, [](World& world) {
    Setup setup = random_setup(world, /*sloppy=*/world.seed() % 3 == 0);
    setup.reads = 1;
    setup.writes = 1;
    RandomStore store(world, setup);
    CausalSessions sessions(store);
    std::vector<Id> ids = {sessions.open(), sessions.open(), sessions.open()};

    store.play_rounds(/*rounds=*/56, [&](int round) {
      const std::string& key = workload_keys[store.below(3)];
      Id& id = ids[store.below(3)];

      // Of 16 requests, ten are reads, five are writes and one is a deletion.
      const std::uint64_t what = store.below(16);
      const bool is_read = what < 10;
      const bool is_deletion = what == 15;
      const bool reaches_all_owners = what < 2;
      const bool starts_a_session = what == 2;
      const bool is_blind_write = what == 10 || what == 11;

      const NodeId node =
          store.next_component(key, reaches_all_owners ? setup.replicas : 1, setup.sloppy);
      if (starts_a_session) id = sessions.open();
      if (is_blind_write) sessions.forget_context(id, key);

      const std::size_t request = is_read ? sessions.get(id, node, key)
                                  : is_deletion
                                      ? sessions.del(id, node, key)
                                      : sessions.put(id, node, key, std::to_string(round));
      if (reaches_all_owners && !setup.sloppy) store.expect_got(request);
      store.wait(request);
    });
  });
}

GRADED_TEST(Causal, HintsKeepDependencies, 1,
            "a version keeps its dependencies while it is stored as a hint and after the handoff" +
                cite("3g.2")) {
  simulate({}, fallbacks);
}

}  // namespace
}  // namespace octet::store::grader
