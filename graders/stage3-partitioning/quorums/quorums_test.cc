// Part 3e: a leaderless store with read and write quorums. Start with this file and the other
// quorums_*_test.cc. After that, siblings_test.cc covers concurrent writes, slots_move_test.cc
// covers rebalancing, and store_processes_test.cc runs the store as real processes.

#include <fmt/format.h>

#include "graders/stage3-partitioning/quorums/store_cluster.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

/// Tests quorum sizes and the results of basic reads and writes (3e.1).
namespace octet::store::grader {
namespace {

GRADED_TEST(Quorums, ReadAfterWrite, 3,
            "any node can read what another has stored, for any key and value, even with many "
            "requests in flight" +
                cite("3e.1", "3e.9")) {
  for (const std::size_t nodes : {1U, 2U, 3U, 5U, 7U}) {
    simulate({}, [=](World& world) {
      const std::uint32_t replicas = nodes < 3 ? 1 : 3;
      const std::size_t quorum = nodes < 3 ? 1 : 2;
      StoreCluster store(world, {.nodes = nodes,
                                 .partitions = 4,
                                 .replicas = replicas,
                                 .reads = quorum,
                                 .writes = quorum});
      const Values keys = {"", "x", std::string("\0\xff\n", 3), std::string(2000, 'k')};
      const Values suffixes = {"", "'s value", std::string("\0\0", 2), "\xff"};

      std::vector<std::size_t> puts = {
          store.put(store.nodes().back(), "large", std::string(5000, 'v'))};
      for (const std::string& key : keys) {
        EXPECT_EQ(store.read(store.nodes().back(), key).values, Values())
            << "a key that was never written has no value" << cite("3e.2")
            << store.about_last_response();
        for (const std::string& end : suffixes) {
          puts.push_back(store.put(store.nodes()[puts.size() % nodes], key, key + end));
        }
      }
      for (const std::size_t put : puts) store.expect_stored(put);

      std::vector<std::size_t> gets;
      for (const std::string& key : keys) gets.push_back(store.get(store.nodes().back(), key));
      for (const std::size_t get : gets)
        EXPECT_EQ(store.expect_got(get).values.size(), suffixes.size())
            << "a read must return every concurrent value of its key" << cite("3e.2")
            << store.about_response(get);

      world.run_for(2 * store.request_bound());  // catch a second response to any request
    });
  }
}

GRADED_TEST(Quorums, ManyWritesToOneKey, 1,
            "a key that is read and overwritten 300 times ends up with just its last value" +
                cite("3e.3", "3e.5")) {
  grading::simulate_untraced({}, [](World& world) {
    StoreCluster store(world, one_node);
    const NodeId node = store.nodes().front();
    for (int i = 0; i < 300; ++i) {
      const GetResult got = store.read(node, "k");
      store.write(node, "k", fmt::format("{}", i), got.context);
    }
    EXPECT_EQ(store.read(node, "k").values, Values{"299"})
        << "writes that each use the context of a fresh read must leave no siblings" << cite("3e.5")
        << store.about_last_response();
  });
}

struct Case {
  std::uint32_t replicas;
  std::size_t reads;
  std::size_t writes;
};

/// Issues a Put and a Get at a node that can reach `replicas` owners (including itself if
/// `is_owner`) and all non-owners.
void put_and_get_reaching(World& world, StoreCluster& store, bool is_owner, std::size_t replicas) {
  const std::string key = fmt::format("{} copies, {}", replicas, is_owner);
  const NodeId node = is_owner ? store.owners(key).front() : store.others(key).front();
  std::vector<NodeId> reached = store.others(key);
  for (const NodeId owner : store.owners(key)) {
    if (reached.size() < store.others(key).size() + replicas) reached.push_back(owner);
  }

  grading::log_step(
      describe("node {} can reach {}", node, count_of(replicas, "replica", "replicas")));
  world.partition({reached});
  const std::size_t put = store.put(node, key, "a");
  const std::size_t get = store.get(node, key);

  if (replicas >= store.config().writes) {
    store.expect_stored(put);
  } else {
    store.expect_failure(put);
  }
  if (replicas >= store.config().reads) {
    store.expect_got(get);
  } else {
    store.expect_failure(get);
  }

  world.heal();
  store.read(node, key);
}

GRADED_TEST(Quorums, QuorumSizes, 3,
            "a strict write needs W replicas and a strict read needs R; with fewer, the request "
            "does not succeed" +
                cite("3e.1", "3e.6")) {
  const std::vector<Case> cases = {
      {.replicas = 3, .reads = 1, .writes = 1}, {.replicas = 3, .reads = 1, .writes = 3},
      {.replicas = 3, .reads = 3, .writes = 1}, {.replicas = 3, .reads = 2, .writes = 2},
      {.replicas = 3, .reads = 3, .writes = 3}, {.replicas = 5, .reads = 3, .writes = 3},
      {.replicas = 5, .reads = 2, .writes = 4},
  };
  for (const Case& test_case : cases) {
    simulate({}, [&](World& world) {
      StoreCluster store(world, {.nodes = test_case.replicas + 2U,
                                 .partitions = test_case.replicas + 2U,
                                 .replicas = test_case.replicas,
                                 .reads = test_case.reads,
                                 .writes = test_case.writes});
      for (std::size_t replicas = 0; replicas <= test_case.replicas; ++replicas) {
        put_and_get_reaching(world, store, /*is_owner=*/false, replicas);
        if (replicas > 0) put_and_get_reaching(world, store, /*is_owner=*/true, replicas);
      }
    });
  }
}

/// Replaces "a" with the siblings "b" and "c" on all but the last replica, and then reads from one
/// fresh replica and the stale one.
void read_late_and_early(World& world, bool stale_is_last) {
  StoreCluster store(world, {.nodes = 5, .members = 3});
  const std::vector<NodeId> owners = store.owners("k");
  const NodeId node = store.others("k").front();

  store.write(node, "k", "a");
  world.run_for(50ms);
  const GetResult old = store.read(node, "k");

  world.partition({{node, owners[0], owners[1]}});
  store.write(node, "k", "b", old.context);
  store.write(node, "k", "c", old.context);

  world.run_for(50ms);
  world.heal();
  world.partition({{node, owners[1], owners[2]}});
  const NodeId late = stale_is_last ? owners[2] : owners[1];
  world.delay(sent_by(late), 30ms);
  EXPECT_EQ(store.read(node, "k").values, (Values{"b", "c"}))
      << "a read must merge what R replicas know" << cite("3e.1") << store.about_last_response();
}

GRADED_TEST(
    Quorums, ReadsMergeResponses, 2,
    "a read merges the responses of R replicas, whether the stale one responds first or last" +
        cite("3e.1")) {
  for (const bool stale_is_last : {true, false}) simulate({}, read_late_and_early, stale_is_last);
}

}  // namespace
}  // namespace octet::store::grader
