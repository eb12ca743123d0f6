#include <fmt/format.h>

#include <array>

#include "graders/stage3-partitioning/consistency/strong_history.h"

/// Concurrent strong writes (3g.1).
namespace octet::store::grader {
namespace {

using Requests = std::vector<std::size_t>;

/// We run the scenario on many keys in parallel, because a solution might order concurrent versions
/// randomly.
std::vector<std::string> many_keys() {
  std::vector<std::string> keys;
  for (int i = 0; i < 15; ++i) keys.push_back(fmt::format("{}", i));
  return keys;
}

/// Returns values whose byte order among the three writers varies from key to key.
std::string value(const std::string& key, std::size_t writer) {
  constexpr std::string_view orders[] = {"123", "132", "213", "231", "312", "321"};
  return fmt::format("{} by {}", orders[std::stoul(key) % 6][writer], writer);
}

Requests write_all(StoreCluster& store, NodeId node, std::size_t writer) {
  Requests requests;
  for (const std::string& key : many_keys()) {
    requests.push_back(store.put(node, key, value(key, writer), {}, Level::strong));
  }
  return requests;
}

Requests read_all(StoreCluster& store, NodeId node) {
  Requests requests;
  for (const std::string& key : many_keys()) {
    requests.push_back(store.get(node, key, Level::strong));
  }
  return requests;
}

void wait_for_all(StoreCluster& store, const Requests& requests) {
  for (const std::size_t request : requests) store.wait(request);
}

/// Overlaps three writes so that the third is later than the first (optionally a deletion) but
/// concurrent with the second. Allowing `key_count` messages lets through just the read phase for
/// each key, and 50 ms is enough for a round trip but not for a retry.
void three_writers(World& world, bool deletes) {
  StoreCluster store(
      world, {.nodes = 8, .reads = 1, .writes = 1, .request_timeout = 4s, .repair_interval = 1h});
  const StrongHistory history(store);
  const std::vector<NodeId> owners = store.owners("0");
  const std::vector<NodeId> others = store.others("0");
  const auto [a, b, c] = std::array{owners[0], owners[1], owners[2]};
  const auto [first, second, third, reader] =
      std::array{others[0], others[1], others[2], others[3]};
  const std::size_t key_count = many_keys().size();
  const NodeId straggler = others[4];

  // 1. Stall the straggler's write after its read phase, and complete three newer writes.
  drop_after_first(world, straggler, owners, key_count);
  for (const std::string& key : many_keys()) store.put(straggler, key, "0", {}, Level::strong);
  world.run_for(50ms);
  for (const char* before : {"1", "2", "3"}) {
    Requests requests;
    for (const std::string& key : many_keys()) {
      requests.push_back(store.put(first, key, before, {}, Level::strong));
    }
    wait_for_all(store, requests);
  }

  // 2. The first write reaches only a.
  cut(world, {a}, {b, c});
  cut(world, {b}, {c});
  drop_after_first(world, first, {b, c}, key_count);
  for (const std::string& key : many_keys()) {
    if (deletes) {
      store.del(first, key, {}, Level::strong);
    } else {
      store.put(first, key, value(key, /*writer=*/0), {}, Level::strong);
    }
  }
  world.run_for(50ms);

  // 3. The second write reaches only c. A retry then delivers the straggler's old write to b.
  cut(world, {second}, {a});
  drop_after_first(world, second, {b}, key_count);
  write_all(store, second, /*writer=*/1);
  world.run_for(50ms);
  world.delay(sent_from_to(straggler, b), 0ms);  // overrides the drop
  world.run_for(150ms);

  // 4. The third writer reads a and b, and stalls.
  cut(world, {third}, {c});
  drop_after_first(world, third, {a, b}, key_count);
  const Requests last = write_all(store, third, /*writer=*/2);
  world.run_for(50ms);

  // 5. Read from b and c, then from a and b, and once more after letting the third write finish.
  cut(world, {reader}, {a});
  wait_for_all(store, read_all(store, reader));

  world.heal_one_way(reader, a);
  world.heal_one_way(a, reader);
  cut(world, {reader}, {c});
  wait_for_all(store, read_all(store, reader));

  world.heal();
  wait_for_all(store, last);
  for (const std::size_t read : read_all(store, reader)) store.expect_got(read);
}

/// Mixes sequential writes with concurrent ones from two nodes or the same node, while wall clocks
/// are up to two hours apart.
GRADED_TEST(
    Strong, WritesAreTotallyOrdered, 4,
    "strong reads see the writes of several nodes in a single order, regardless of clock skew" +
        cite("3g.1")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 4, .reads = 1, .writes = 1});
    const StrongHistory history(store);
    world.jump_clock(store.nodes().front(), 1h);
    world.jump_clock(store.nodes().back(), -1h);

    int values = 0;
    const auto put = [&](NodeId node) {
      return store.put(node, "x", fmt::format("{}", ++values), {}, Level::strong);
    };

    for (const NodeId node : store.nodes()) {
      for (const NodeId other : store.nodes()) {
        for (int i = 0; i < 3; ++i) store.expect_stored(put(node));
        store.read(node, "x", Level::strong);
        store.expect_stored(put(other));
        EXPECT_EQ(store.read(node, "x", Level::strong).values, Values{fmt::format("{}", values)})
            << "a strong read must return the last strong write" << cite("3g.1");

        wait_for_all(store, {put(node), put(other), store.get(node, "x", Level::strong)});
        store.read(node, "x", Level::strong);

        for (int i = 0; i < 3; ++i) store.expect_stored(put(node));
        store.remove(other, "x", {}, Level::strong);
        EXPECT_EQ(store.read(node, "x", Level::strong).values, Values())
            << "a strong read must return no value after a strong deletion" << cite("3g.1");
      }
    }
  });
}

GRADED_TEST(
    Strong, IncompleteWritesAreOrdered, 1,
    "strong reads agree on the order of three overlapping writes that reached different replicas" +
        cite("3g.1")) {
  simulate({.runs = 4}, [](World& world) { three_writers(world, /*deletes=*/false); });
  simulate({.runs = 2}, [](World& world) { three_writers(world, /*deletes=*/true); });
}

/// A replica that has missed three writes is the first to respond to the next writer, which can be
/// that replica's own node.
void write_after_an_old_answer(World& world, bool deletes, bool at_the_replica) {
  StoreCluster store(world, {.nodes = 5, .reads = 1, .writes = 1, .repair_interval = 1h});
  const StrongHistory history(store);
  const std::vector<NodeId> owners = store.owners("x");
  const NodeId first = store.others("x").front();
  const NodeId next = at_the_replica ? owners[2] : store.others("x").back();

  world.isolate(owners[2]);
  for (const char* value : {"1", "2", "3"}) store.write(first, "x", value, {}, Level::strong);

  world.run_for(store.request_bound());
  world.heal();
  world.delay(sent_by(owners[0]), 40ms);
  world.delay(sent_by(owners[1]), 40ms);
  store.expect_stored(deletes ? store.del(next, "x", {}, Level::strong)
                              : store.put(next, "x", "4", {}, Level::strong));
  store.read(first, "x", Level::strong);
}

GRADED_TEST(Strong, WritesReplaceAllSiblings, 2,
            "a strong write replaces the values it finds, and weaker writes can use the context of "
            "a strong read" +
                cite("3g.1", "3e.4")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 4});
    const NodeId first = store.nodes().front();
    const NodeId last = store.nodes().back();
    for (const NodeId node : store.nodes()) {
      const std::string key = fmt::format("key of {}", node.value);
      store.write(first, key, "a");
      const std::string old = node == first ? store.read(first, key).context : "";
      store.write(last, key, "b");

      for (const char* value : {"c", "", "d"}) {
        store.write(node, key, value, old, Level::strong);
        EXPECT_EQ(store.read(last, key).values, Values{value})
            << "a strong write must replace all the values that it finds on a majority of replicas"
            << cite("3g.1");
        EXPECT_EQ(store.read(last, key, Level::strong).values, Values{value})
            << "a strong read must return the last strong write" << cite("3g.1");
      }

      const GetResult got = store.read(node, key, Level::strong);
      store.write(first, key, "e", got.context);
      EXPECT_EQ(store.read(last, key).values, Values{"e"})
          << "a write with the context of a strong read must replace the values that the read saw"
          << cite("3e.4");

      store.write(last, key, "f");
      store.remove(node, key, {}, Level::strong);
      EXPECT_EQ(store.read(last, key).values, Values())
          << "a strong deletion must remove all the values that it finds on a majority of replicas"
          << cite("3g.1");
    }
  });
}

GRADED_TEST(Strong, WritesReadAMajorityFirst, 1,
            "a strong write supersedes the latest version even if a stale replica responds first" +
                cite("3g.1")) {
  for (const bool deletes : {false, true}) {
    for (const bool at_the_replica : {false, true})
      simulate({}, write_after_an_old_answer, deletes, at_the_replica);
  }
}

}  // namespace
}  // namespace octet::store::grader
