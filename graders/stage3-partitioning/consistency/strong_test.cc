// Part 3g: per-request consistency levels. Start with the strong level: this file covers sequential
// requests, strong_writers_test.cc concurrent ones, and strong_majority_test.cc unreachable
// replicas. The causal level is in causal_test.cc and causal_wait_test.cc, and
// levels_random_test.cc mixes all levels.

#include "graders/stage3-partitioning/consistency/strong_history.h"

/// Tests sequential strong requests, some of which are interrupted (3g.1).
namespace octet::store::grader {
namespace {

/// Three owners of "x" and two other nodes, with anti-entropy effectively off. We configure sloppy
/// quorums with R = W = 1, which strong requests have to ignore.
struct StrongFixture {
  explicit StrongFixture(World& in) : world(in) {}

  World& world;
  StoreCluster store{world,
                     {.nodes = 5,
                      .partitions = 5,
                      .reads = 1,
                      .writes = 1,
                      .sloppy = true,
                      .repair_interval = 1h}};
  StrongHistory history{store};
  NodeId a = store.owners("x").at(0);
  NodeId b = store.owners("x").at(1);
  NodeId c = store.owners("x").at(2);
  NodeId writer = store.others("x").at(0);
  NodeId reader = store.others("x").at(1);

  void write(const std::string& value) { store.write(writer, "x", value, {}, Level::strong); }
  std::size_t read(NodeId node) { return store.get(node, "x", Level::strong); }
};

/// Heals the network and checks that requests succeed. An interrupted write can still beat the next
/// write, so we check the exact value only for the write after that.
void heal_and_verify(StrongFixture& fixture) {
  fixture.world.heal();
  fixture.store.expect_got(fixture.read(fixture.reader));
  fixture.write("the next");
  fixture.store.expect_got(fixture.read(fixture.reader));

  fixture.world.run_for(fixture.store.repair_bound());
  fixture.write("the last");
  EXPECT_EQ(fixture.store.expect_got(fixture.read(fixture.reader)).values, Values{"the last"})
      << "a strong read must return the last strong write" << cite("3g.1");
}

/// Reads twice after a write that reached no replica except possibly `a`. Node `one` reads with `a`
/// in its quorum, and then node `other` reads without `a`.
void read_from_two_quorums(StrongFixture& fixture, NodeId one, NodeId other, std::size_t messages) {
  World& world = fixture.world;
  world.heal();
  cut(world, {fixture.a}, {fixture.b, fixture.c});
  cut(world, {fixture.c}, {one});
  drop_after_first(world, one, {fixture.b}, messages);
  fixture.store.wait(fixture.read(one));

  world.heal();
  world.isolate(one);  // prevent a belated write-back
  cut(world, {fixture.a}, {fixture.b, fixture.c, other});
  fixture.store.wait(fixture.read(other));

  heal_and_verify(fixture);
}

/// Interrupts a write after `write_messages` messages to `b` and `c`, then reads from two quorums.
void a_write_is_cut_short(World& world, bool deletes, bool writer_reads, std::size_t write_messages,
                          std::size_t read_messages) {
  StrongFixture fixture(world);
  auto& [_, store, history, a, b, c, writer, reader] = fixture;
  fixture.write("old");

  cut(world, {a}, {b, c});
  drop_after_first(world, writer, {b, c}, write_messages);
  store.wait(deletes ? store.del(writer, "x", {}, Level::strong)
                     : store.put(writer, "x", "new", {}, Level::strong));

  if (writer_reads) {
    read_from_two_quorums(fixture, writer, reader, read_messages);
  } else {
    read_from_two_quorums(fixture, reader, writer, read_messages);
  }
}

GRADED_TEST(Strong, NoNewOldInversion, 4,
            "once a strong read has returned an incomplete write, no later strong read returns an "
            "older value" +
                cite("3g.1")) {
  for (const bool deletes : {false, true}) {
    for (const std::size_t write_messages : {0U, 1U, 2U, 3U}) {
      for (const std::size_t read_messages : {0U, 1U, 2U, 100U}) {
        for (const bool writer_reads : {false, true}) {
          simulate({}, a_write_is_cut_short, deletes, writer_reads, write_messages, read_messages);
        }
      }
    }
  }
}

/// Writes a value that reaches only this replica.
void write_to_one(StrongFixture& fixture, NodeId replica, const std::string& value) {
  auto& [world, store, history, a, b, c, writer, reader] = fixture;
  const std::vector<NodeId> others = without({a, b, c}, {replica});
  cut(world, {replica}, others);
  drop_after_first(world, writer, others, /*messages=*/1);
  store.wait(store.put(writer, "x", value, {}, Level::strong));
  world.heal();
}

/// Delays the response of `a`, which holds the newest value. Callers sweep the delay so that it
/// sometimes arrives during the write-back.
void an_answer_is_late(World& world, Duration by) {
  StrongFixture fixture(world);
  auto& [_, store, history, a, b, c, writer, reader] = fixture;
  fixture.write("old");

  write_to_one(fixture, b, "new");
  write_to_one(fixture, a, "newer");

  cut(world, {a}, {b, c});
  world.delay(sent_by(a), by);
  store.wait(fixture.read(reader));

  world.heal();
  world.isolate(reader);
  cut(world, {a}, store.nodes());
  store.wait(fixture.read(writer));

  heal_and_verify(fixture);
}

/// Replica `c` is stale but happens to hold the same value as an interrupted write on `a`.
GRADED_TEST(Strong, WriteBackComparesVersions, 1,
            "a replica with an equal value but an older version does not count as up to date" +
                cite("3g.1")) {
  simulate({}, [](World& world) {
    StrongFixture fixture(world);
    auto& [_, store, history, a, b, c, writer, reader] = fixture;
    fixture.write("same");

    cut(world, {c}, store.nodes());
    fixture.write("other");
    world.heal();
    write_to_one(fixture, a, "same");

    cut(world, {reader}, {b});
    store.wait(fixture.read(reader));

    world.heal();
    world.isolate(reader);
    cut(world, {a}, store.nodes());
    store.wait(fixture.read(writer));

    heal_and_verify(fixture);
  });
}

/// After a write reaches only `a`, the coordinator restarts and writes another value while `a` is
/// isolated. Reads then have to agree, whether `a` responds first, last or not at all.
GRADED_TEST(
    Strong, FreshVersionsAfterARestart, 1,
    "a strong write after a restart is never mistaken for an incomplete write from before it" +
        cite("3g.1")) {
  simulate({}, [](World& world) {
    StrongFixture fixture(world);
    auto& [_, store, history, a, b, c, writer, reader] = fixture;
    fixture.write("old");
    write_to_one(fixture, a, "new");

    world.crash(writer);
    world.restart(writer);
    world.isolate(a);
    fixture.write("next");

    for (const NodeId late : {b, a}) {
      for (const NodeId away : {a, c, a}) {
        world.heal();
        world.isolate(away);
        world.delay(sent_by(late), 30ms);
        store.expect_got(fixture.read(reader));
      }
    }

    heal_and_verify(fixture);
  });
}

GRADED_TEST(
    Strong, ReadsReturnWhatTheyWroteBack, 1,
    "a response that arrives during the write-back does not change the result of a strong read" +
        cite("3g.1")) {
  for (Duration by = 0ms; by <= 40ms; by += 2ms) simulate({.runs = 8}, an_answer_is_late, by);
}

/// Drops all but the first `messages` messages to each replica for 250 ms, which covers two
/// retries.
void messages_are_lost(World& world, bool writes, std::size_t messages) {
  StrongFixture fixture(world);
  auto& [_, store, history, a, b, c, writer, reader] = fixture;
  fixture.write("old");

  drop_after_first(world, writer, {a, b, c}, messages);
  const std::size_t request =
      writes ? store.put(writer, "x", "new", {}, Level::strong) : fixture.read(writer);
  world.run_for(250ms);
  world.heal();

  if (writes) {
    store.expect_stored(request);
  } else {
    store.expect_got(request);
  }
  heal_and_verify(fixture);
}

GRADED_TEST(Strong, BothPhasesAreRetried, 1,
            "a strong request retries lost messages in both of its phases" + cite("3g.4")) {
  for (const std::size_t messages : {0U, 1U, 2U, 3U}) {
    for (const bool writes : {false, true}) simulate({}, messages_are_lost, writes, messages);
  }
}

}  // namespace
}  // namespace octet::store::grader
