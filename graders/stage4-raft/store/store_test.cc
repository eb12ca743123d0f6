// Part 4d: a key-value store on the log, and its clients. Begin with this file. once_test.cc is the
// heart of this part: each call takes effect once, although clients retry it. outcomes_test.cc
// checks what clients say about calls without an answer. processes_test.cc runs the store as
// processes.

#include <string>

#include "graders/stage4-raft/store/kv_load.h"

/// The results of operations, and the values that servers hold.
namespace octet::kv::grader {
namespace {

const std::string binary("\0\xff \n\r\"", 6);

GRADED_TEST(Store, SequentialCalls, 2,
            "Get, Put, Append and Cas return the right results, for keys and values of any "
            "bytes (4d.1)") {
  for (const std::size_t size : {1U, 3U}) {
    simulate({.options = limited}, [=](World& world) {
      KvCluster cluster(world, size, 1);
      const NodeId client = cluster.clients().front();
      for (const std::string& key : {std::string("x"), binary, std::string()}) {
        EXPECT_EQ(cluster.get(client, key), "") << "a key that was never written has a value";
        EXPECT_EQ(cluster.execute(client, Cas{key, "other", "a"}), Result(Swapped{false}));
        EXPECT_EQ(cluster.execute(client, Cas{key, "", "a"}), Result(Swapped{true}));
        EXPECT_EQ(cluster.execute(client, Append{key, binary}), Result(Stored{}));
        EXPECT_EQ(cluster.get(client, key), "a" + binary);
        EXPECT_EQ(cluster.execute(client, Put{key, "b"}), Result(Stored{}));
        EXPECT_EQ(cluster.get(client, key), "b");
        EXPECT_EQ(cluster.execute(client, Cas{key, "b", ""}), Result(Swapped{true}));
        EXPECT_EQ(cluster.get(client, key), "");
        EXPECT_EQ(cluster.execute(client, Put{key, ""}), Result(Stored{}));
        EXPECT_EQ(cluster.execute(client, Append{key, "c"}), Result(Stored{}));
        EXPECT_EQ(cluster.get(client, key), "c");
      }
      cluster.expect_agreement();
    });
  }
}

GRADED_TEST(Store, LongValues, 1,
            "an operation of max_bytes is done, and a larger one fails without taking "
            "effect (4d.5)") {
  simulate({.options = limited}, [](World& world) {
    KvCluster cluster(world, 3, 1, with_max_bytes(1'000), 1min,
                      {.servers = {}, .max_bytes = 70'002});
    const NodeId client = cluster.clients().front();
    const std::string longer(5'000, 'l');
    cluster.execute(client, Put{"x", longer});
    EXPECT_EQ(cluster.get(client, "x"), longer);
    const std::size_t max_bytes = cluster.client_config().max_bytes;
    cluster.execute(client, Put{"y", std::string(max_bytes - 1, 'm')});
    const std::string half(max_bytes / 2, 'n');
    cluster.execute(client, Cas{"", half, half});
    const std::vector<Operation> too_long = {Put{"y", half + half}, Append{"y", half + half},
                                             Cas{"y", half, half}, Get{"y" + half + half}};
    for (const Operation& operation : too_long) {
      const CallRecord& record = cluster.wait_for_end(cluster.call(client, operation));
      EXPECT_TRUE(std::holds_alternative<Failed>(*record.end))
          << "an operation whose key and values have " << max_bytes + 1
          << " bytes together did not fail, although ClientConfig::max_bytes is " << max_bytes;
      world.run_for(1s);  // time to take effect, if it was sent
    }
    EXPECT_EQ(cluster.get(client, "y").back(), 'm');
  });
}

GRADED_TEST(Store, ConcurrentClients, 1,
            "the results of several clients with several calls in flight are linearizable "
            "(4d.1)") {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    KvCluster cluster(world, 3, 5);
    schedule_calls(world, cluster, 8ms, 3s);
    world.run_for(4s);
    cluster.expect_agreement();
    EXPECT_GT(cluster.done_count(), 50U) << "too few calls were done for this test to prove much";
  });
}

GRADED_TEST(Store, ConcurrentCas, 1,
            "of several concurrent Cas with the same expected value, exactly one swaps "
            "(4d.1)") {
  simulate({.options = limited, .runs = 5}, [](World& world) {
    KvCluster cluster(world, 3, 5);
    for (int round = 0; round < 5; ++round) {
      const std::string before = cluster.get(cluster.clients().front(), "lock");
      std::vector<std::size_t> calls;
      for (const NodeId client : cluster.clients()) {
        const std::string mine = std::to_string(round) + " " + std::to_string(client.value);
        calls.push_back(cluster.call(client, Cas{"lock", before, mine}));
      }
      int swapped = 0;
      for (const std::size_t call : calls) {
        swapped += std::get<Swapped>(cluster.wait_until_done(call)).swapped ? 1 : 0;
      }
      EXPECT_EQ(swapped, 1) << "the number of swaps, of five Cas with the same expected value";
    }
  });
}

/// A leader may count its own copy in memory while its disk is still writing. A crash then undoes
/// what it has applied and told to nobody, and another command takes that index.
void crash_with_unsynced_entries(World& world) {
  KvCluster cluster(world, 3, 1);
  const NodeId client = cluster.clients().front();
  const NodeId leader = cluster.wait_for_leader();
  const NodeId reachable = cluster.others(leader).front();
  const NodeId other = cluster.others(leader).back();
  cluster.execute(client, Put{"x", "a"});
  world.run_for(500ms);
  cut(world, {other}, {leader, reachable});
  world.slow_disk(leader, 10s);
  cluster.call(client, Put{"x", "b"});
  world.run_for(100ms);
  world.crash(leader).heal().partition({{leader, other, client}});
  world.slow_disk(leader, 1ms).restart(leader);
  cluster.wait_for_leader({leader, other});
  cluster.execute(client, Put{"y", "c"});
  world.heal();
  cluster.expect_agreement();
}

GRADED_TEST(Store, ReplicasAgree, 1,
            "servers that have applied the log up to the same index hold the same values "
            "(4d.4)") {
  if (ScopedAlgorithm::has_disks())
    simulate({.options = limited, .runs = 3}, crash_with_unsynced_entries);
  simulate({.options = limited}, [](World& world) {
    KvCluster cluster(world, 5, 4);
    schedule_calls(world, cluster, 25ms, 5s);
    world.run_for(5s);
    cluster.expect_agreement();
    EXPECT_GT(cluster.compared(), 100U)
        << "too few servers were compared for this test to prove much";
  });
}

}  // namespace
}  // namespace octet::kv::grader
