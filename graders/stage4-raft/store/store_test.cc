// Part 4d: a replicated key-value store. Start with this file, and continue with once_test.cc,
// which covers the heart of this part: exactly-once execution despite retries. outcomes_test.cc
// checks how clients report calls without a response, and processes_test.cc uses real processes.

#include <string>

#include "graders/stage4-raft/store/kv_nemesis.h"

namespace octet::kv::grader {
namespace {

const std::string binary("\0\xff \n\r\"", 6);

GRADED_TEST(
    Store, SequentialCalls, 2,
    "Get, Put, Append and Cas return the right results for arbitrary binary keys and values" +
        cite("4d.1")) {
  for (const std::size_t size : {1U, 3U}) {
    simulate({.options = limited}, [=](World& world) {
      KvCluster cluster(world, size, /*clients=*/1);
      const NodeId client = cluster.clients().front();

      for (const std::string& key : {std::string("x"), binary, std::string()}) {
        cluster.expect_value(client, key, "");
        cluster.expect_result(client, Cas{key, "other", "a"}, Swapped{false});
        cluster.expect_result(client, Cas{key, "", "a"}, Swapped{true});
        cluster.expect_result(client, Append{key, binary}, Stored{});
        cluster.expect_value(client, key, "a" + binary);
        cluster.expect_result(client, Put{key, "b"}, Stored{});
        cluster.expect_value(client, key, "b");
        cluster.expect_result(client, Cas{key, "b", ""}, Swapped{true});
        cluster.expect_value(client, key, "");
        cluster.expect_result(client, Put{key, ""}, Stored{});
        cluster.expect_result(client, Append{key, "c"}, Stored{});
        cluster.expect_value(client, key, "c");
      }

      // Each of these leaves its key empty, so none of them may leave a trace in the View.
      cluster.execute(client, Put{"x", ""});
      cluster.execute(client, Append{"y", ""});
      cluster.execute(client, Cas{"", "c", ""});
      cluster.execute(client, Cas{"z", "other", "a"});
      cluster.get(client, "never written");

      cluster.expect_agreement();
      cluster.expect_no_empty_values();
    });
  }
}

GRADED_TEST(
    Store, LongValues, 1,
    "an operation of exactly max_bytes succeeds, and a larger one fails without taking effect" +
        cite("4d.7")) {
  simulate({.options = limited}, [](World& world) {
    constexpr std::size_t max_bytes = 70'002;
    KvCluster cluster(world, /*servers=*/3, /*clients=*/0, with_max_bytes(1'000));
    const NodeId client =
        cluster.add_client({.servers = {}, .request_timeout = 1min, .max_bytes = max_bytes});

    const std::string longer(5'000, 'l');
    cluster.execute(client, Put{"x", longer});
    cluster.expect_value(client, "x", longer);

    // Counting the key, the Put and the Cas below have exactly max_bytes.
    const std::string longest(max_bytes - 1, 'm');
    cluster.execute(client, Put{"y", longest});
    cluster.execute(client, Append{"y", longer});  // the limit is on operations, not stored values
    const std::string half(max_bytes / 2, 'n');
    cluster.execute(client, Cas{"", half, half});

    // Each of these is one byte too long.
    const std::vector<Operation> too_long = {Put{"y", half + half}, Append{"y", half + half},
                                             Cas{"y", half, half}, Get{"y" + half + half}};
    for (const Operation& operation : too_long) {
      const CallRecord& record = cluster.wait_for_end(cluster.call(client, operation));
      EXPECT_TRUE(std::holds_alternative<Failed>(*record.end))
          << about_call(world, record) << "an operation whose key and values have " << max_bytes + 1
          << " bytes together did not fail, although ClientConfig::max_bytes is " << max_bytes
          << cite("4d.7");
      EXPECT_LT(record.ended_at - record.at, cluster.client_config(client).retry_interval)
          << about_call(world, record)
          << "an oversized operation must fail immediately, but the client waited" << cite("4d.7");
      world.run_for(1s);  // time to take effect, if it was sent
    }

    cluster.expect_value(client, "y", longest + longer);
  });
}

GRADED_TEST(Store, BatchesAreBounded, 1,
            "a server limits the size of a command, even if many large requests arrive together" +
                cite("4d.7")) {
  if (ScopedAlgorithm::algorithm() != consensus::Algorithm::raft) return;  // 4j to 4l skip this
  simulate({.options = in_order}, [](World& world) {
    constexpr std::size_t bytes = 100'000;
    KvCluster cluster(world, /*servers=*/2, /*clients=*/1);
    cluster.execute(cluster.clients().front(), Put{"x", "a"});
    const NodeId leader = cluster.wait_for_leader();

    const auto traffic = measure(world, cluster.others(leader), leader);
    constexpr int requests = 14;  // together, they exceed max_message_bytes below
    for (int i = 0; i < requests; ++i) {
      cluster.call(cluster.clients().front(), Cas{std::to_string(i), "a", std::string(bytes, 'l')});
    }

    for (const std::size_t call : cluster.open_calls()) cluster.wait_until_done(call);

    // 4d.7 allows a command to be 1 MB longer than its longest request. That is less than twelve
    // requests, to which we add one for the encoding.
    constexpr std::size_t max_message_bytes = 13 * bytes;
    EXPECT_LE(traffic->largest, max_message_bytes)
        << about_messages(traffic->scope) << name(leader)
        << " sent a message that is larger than any one command may be" << cite("4d.7");
  });
}

GRADED_TEST(Store, ConcurrentClients, 2,
            "the results of several clients with several calls in flight are linearizable" +
                cite("4d.1")) {
  simulate_random_calls({.faults = {}, .runs = 10});
}

GRADED_TEST(Store, ReplicasAgree, 1,
            "servers that have applied the log up to the same index hold the same values" +
                cite("4d.4")) {
  using enum grading::FaultKind;
  simulate_random_calls({.faults = {clock_jump, clock_drift, slow_disk}, .runs = 5});
}

}  // namespace
}  // namespace octet::kv::grader
