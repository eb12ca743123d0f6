#include <fmt/format.h>

#include "graders/stage3-partitioning/quorums/store_cluster.h"
#include "runtime/describe.h"

#include <algorithm>

/// Tests that a context covers exactly the versions that the read observed (3e.2 to 3e.4).
namespace octet::store::grader {
namespace {

/// Divides five nodes into three replicas and two coordinators.
struct Roles {
  explicit Roles(const StoreCluster& store)
      : replicas(store.owners("k")), writer(store.others("k")[0]), reader(store.others("k")[1]) {}
  std::vector<NodeId> replicas;
  NodeId writer;
  NodeId reader;
};

void connect_only(World& world, const std::vector<NodeId>& group) {
  world.heal();
  world.partition({group});
}

/// Checks the `values` of the read that has just ended.
void expect_value(const StoreCluster& store, const Values& values, const std::string& value,
                  const Violation& why) {
  if (std::ranges::contains(values, value)) return;
  fail(describe("a read omits {}: ", quote(value)) + why + store.about_last_response());
}

/// Catches contexts that claim more than the reader saw:
///   1. One node writes "a" to just the first replica and "b" to just the second.
///   2. A client reads without the first replica and writes "c" with that context.
///   3. Reading both replicas must return "a", unless that client saw it.
///   4. Writing "d" with the new context must replace all values.
void write_with_partial_context(World& world, bool restarts) {
  StoreCluster store(world, {.nodes = 5, .members = 3, .writes = 1});
  const Roles roles(store);

  connect_only(world, {roles.writer, roles.replicas[0]});
  store.write(roles.writer, "k", "a");
  if (restarts) {
    world.crash(roles.writer);
    world.restart(roles.writer);
  }
  connect_only(world, {roles.writer, roles.replicas[1]});
  store.write(roles.writer, "k", "b");

  connect_only(world, {roles.reader, roles.replicas[1], roles.replicas[2]});
  const GetResult seen = store.read(roles.reader, "k");
  expect_value(
      store, seen.values, "b",
      "it was Stored while only the second replica was reachable, and the read needs that replica" +
          cite("3e.1"));
  store.write(roles.reader, "k", "c", seen.context);
  world.run_for(50ms);

  connect_only(world, {roles.reader, roles.replicas[0], roles.replicas[1]});
  const GetResult all = store.read(roles.reader, "k");
  expect_value(store, all.values, "c",
               "it was Stored 50 ms earlier while the second replica was reachable, and the read "
               "needs that replica" +
                   cite("3e.1"));
  if (!std::ranges::contains(seen.values, "a")) {
    expect_value(
        store, all.values, "a",
        "the client that wrote \"c\" had not read this value, so \"c\" must not replace it" +
            cite("3e.2"));
  }

  connect_only(world, {roles.writer, roles.replicas[0]});
  store.write(roles.writer, "k", "d", all.context);
  connect_only(world, {roles.reader, roles.replicas[0], roles.replicas[1]});
  EXPECT_EQ(store.read(roles.reader, "k").values, Values{"d"})
      << "only \"d\" may remain, since its context covered all the other values" << cite("3e.4")
      << store.about_last_response();
}

GRADED_TEST(Siblings, ContextsCoverOnlyValuesRead, 3,
            "a context covers only what its reader was shown, not the same node's earlier versions "
            "on other replicas" +
                cite("3e.2", "3e.3")) {
  simulate({.runs = 2},
           [](World& world) { write_with_partial_context(world, /*restarts=*/false); });
  simulate({.runs = 2}, [](World& world) { write_with_partial_context(world, /*restarts=*/true); });
}

/// After a write reaches only the first replica, the coordinator restarts and writes to the other
/// two. Reusing the version id could lose the second value, depending on which replica responds
/// first.
GRADED_TEST(
    Siblings, FreshVersionsAfterARestart, 3,
    "a restarted node's new versions are never mistaken for those of its previous incarnations" +
        cite("3e.3")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 5, .members = 3});
    const Roles roles(store);

    world.drop([&](const Envelope& sent) {
      return sent.to != roles.replicas[0] && sent.bytes.find("HALF") != std::string_view::npos;
    });
    store.put(roles.writer, "k", "HALF");

    world.run_for(50ms);
    world.crash(roles.writer);
    world.restart(roles.writer);
    connect_only(world, {roles.writer, roles.replicas[1], roles.replicas[2]});
    store.write(roles.writer, "k", "b");

    for (const NodeId late : {roles.replicas[0], roles.replicas[1]}) {
      connect_only(world, {roles.reader, roles.replicas[0], roles.replicas[1]});
      world.delay(sent_by(late), 30ms);
      expect_value(store, store.read(roles.reader, "k").values, "b",
                   "it was Stored after its coordinator restarted, and no write has replaced it" +
                       cite("3e.3"));
    }
  });
}

GRADED_TEST(Siblings, FreshVersionsWhenTheClockRepeats, 1,
            "versions stay unique even if the wall clock shows the same time after a restart" +
                cite("3e.3")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, one_node);
    const NodeId node = store.nodes().front();
    const Duration begin = world.now();

    store.write(node, "k", "a");
    world.crash(node);
    world.jump_clock(node, begin - world.now());
    world.restart(node);

    store.write(node, "k", "b");
    EXPECT_EQ(store.read(node, "k").values, (Values{"a", "b"}))
        << "a read must return both concurrent values" << cite("3e.2", "3e.3")
        << store.about_last_response();
  });
}

/// Between two writes to "k", we write 1,500 other keys, which would evict the state for "k" from a
/// small cache.
GRADED_TEST(Siblings, FreshVersionsAmongManyKeys, 1,
            "versions of a key stay unique however many other keys are written in between" +
                cite("3e.3")) {
  grading::simulate_untraced({.max_events = 1'000'000}, [](World& world) {
    StoreCluster store(world, one_node);
    const NodeId node = store.nodes().front();

    store.write(node, "k", "a");
    for (int i = 0; i < 1500; ++i) store.put(node, fmt::format("key {}", i), "");
    store.wait_for_all();

    store.write(node, "k", "b");
    EXPECT_EQ(store.read(node, "k").values, (Values{"a", "b"}))
        << "a read must return both concurrent values" << cite("3e.2", "3e.3")
        << store.about_last_response();
  });
}

/// Writes 70 siblings with a restart after each, and 230 more from one node. We then replace them
/// all with a large value and restart the cluster.
GRADED_TEST(Siblings, HundredsOfSiblings, 1,
            "a key keeps 300 siblings from many incarnations until one write replaces them all" +
                cite("3e.2", "3e.3")) {
  grading::simulate_untraced(limited, [](World& world) {
    StoreCluster store(world, {.nodes = 4});

    constexpr std::size_t with_restarts = 70;
    for (std::size_t i = 0; i < 300; ++i) {
      const NodeId node = store.nodes()[i < with_restarts ? i % 4 : 0];
      store.write(node, "k", fmt::format("sibling {} of 300", i + 1));
      if (i < with_restarts) lose_power(world, {node});
    }

    store.replace(store.nodes().back(), "k", std::string(1'500'000, 'v'));
    lose_power(world, store.nodes());
    EXPECT_EQ(store.read(store.nodes().front(), "k").values.size(), 1U)
        << "a write must replace all siblings that its context has seen" << cite("3e.2")
        << store.about_last_response();
  });
}

GRADED_TEST(Siblings, Deletions, 3,
            "a deletion removes exactly the values that its context has seen" +
                cite("3e.2", "3e.3")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 5, .members = 3});
    for (const NodeId node : store.nodes()) {
      const std::string key = fmt::format("key of {}", node.value);
      store.remove(node, key);
      store.write(node, key, "a");
      const GetResult one = store.read(node, key);
      EXPECT_EQ(one.values, Values{"a"})
          << "the deletion had an empty context, so it replaces nothing" << cite("3e.2")
          << store.about_last_response();

      store.write(store.nodes().front(), key, "b");
      store.remove(node, key);
      EXPECT_EQ(store.read(node, key).values, (Values{"a", "b"}))
          << "the deletion had an empty context, so it removes nothing" << cite("3e.2")
          << store.about_last_response();

      store.remove(node, key, one.context);
      const GetResult other = store.read(node, key);
      EXPECT_EQ(other.values, Values{"b"})
          << "a deletion must remove exactly what its context has seen" << cite("3e.2")
          << store.about_last_response();

      store.remove(store.nodes().back(), key, other.context);
      EXPECT_EQ(store.read(node, key).values, Values())
          << "a read must not show a value whose deletion was Stored" << cite("3e.3")
          << store.about_last_response();
    }
  });
}

GRADED_TEST(Siblings, ContextsCoverDeletedValues, 1,
            "the context of a read that saw a deletion covers the deleted value, so that value "
            "never comes back" +
                cite("3e.3", "3e.4")) {
  simulate({}, [](World& world) {  // the deletion will reach only the first replica
    StoreCluster store(world, {.nodes = 5, .members = 3});
    const Roles roles(store);
    store.write(roles.writer, "k", "a");
    world.run_for(50ms);
    const GetResult shown = store.read(roles.writer, "k");

    connect_only(world, {roles.writer, roles.replicas[0]});
    store.expect_failure(store.del(roles.writer, "k", shown.context));

    connect_only(world, {roles.reader, roles.replicas[0], roles.replicas[1]});
    const GetResult seen = store.read(roles.reader, "k");
    EXPECT_TRUE(seen.values.empty() || seen.values == Values{"a"})
        << "the deletion was not Stored, so a read must return \"a\" or nothing" << cite("3e.3")
        << store.about_last_response();

    connect_only(world, {roles.writer, roles.replicas[1], roles.replicas[2]});
    store.write(roles.replicas[1], "k", "b", seen.context);
    EXPECT_EQ(store.read(roles.replicas[2], "k").values, Values{"b"})
        << "a read's context must also cover deleted values, so that a write with that context "
           "replaces them"
        << cite("3e.3", "3e.4") << store.about_last_response();
  });
}

}  // namespace
}  // namespace octet::store::grader
