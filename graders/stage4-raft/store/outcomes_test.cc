#include <string>
#include <vector>

#include "graders/stage4-raft/store/kv_cluster.h"

/// Tests that clients report Done or Failed only when they know the outcome (4d.5).
namespace octet::kv::grader {
namespace {

/// Drops every request and expects the client to give up at the deadline, neither early nor late.
void retry_until_the_deadline(World& world, Duration request_timeout) {
  KvCluster cluster(world, /*servers=*/3, /*clients=*/1, /*raft=*/{}, request_timeout);
  const NodeId client = cluster.clients().front();
  cluster.execute(client, Put{"x", "a"});

  world.drop(sent_by(client));
  const Duration begin = world.now();
  const CallRecord& record = cluster.wait_for_end(cluster.call(client, Append{"x", "b"}));
  const Duration took = world.now() - begin;

  const Duration retry_interval = cluster.client_config(client).retry_interval;
  EXPECT_TRUE(std::holds_alternative<Unknown>(*record.end))
      << about_call(world, record) << "a call without a response must end as Unknown"
      << cite("4d.5");
  EXPECT_TRUE(request_timeout - retry_interval <= took && took <= request_timeout)
      << about_call(world, record)
      << "expected a call without a response to end when request_timeout expires, after "
      << request_timeout / 1ms << " ms; it ended after " << took / 1ms << " ms" << cite("4d.6");
}

GRADED_TEST(
    Outcomes, TimeoutWithoutAQuorum, 1,
    "a call ends within request_timeout, and is not Done if no majority of servers is connected" +
        cite("4d.5", "4d.6")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    constexpr Duration request_timeout = 3s;
    KvCluster cluster(world, /*servers=*/3, /*clients=*/2, /*raft=*/{}, request_timeout);
    const NodeId client = cluster.clients().front();
    cluster.execute(client, Put{"x", "a"});

    // The client can reach only the leader, which has lost both followers.
    const NodeId leader = cluster.wait_for_leader();
    world.partition({{leader, client}, {cluster.others(leader).front()}});
    const Duration begin = world.now();
    const std::vector<std::size_t> calls = {cluster.call(client, Append{"x", "b"}),
                                            cluster.call(client, Append{"y", "b"})};

    for (const std::size_t call : calls) {
      cluster.wait_for_end(call);
      EXPECT_FALSE(cluster.is_done(call))
          << about_call(world, cluster.record(call))
          << "a call is done, although the leader reaches no majority" << cite("4d.5");
    }
    EXPECT_LE(world.now() - begin, request_timeout)
        << about_call(world, cluster.record(calls.back()))
        << "a call took longer than request_timeout" << cite("4d.6");

    // Either outcome is legal, since the next leader may or may not have the entry.
    world.heal();
    const std::string value = cluster.get(cluster.clients().back(), "x");
    EXPECT_TRUE(value == "a" || value == "ab")
        << "expected \"a\" or \"ab\", because a call takes effect at most once; the value is "
        << quote(value) << cite("4d.2");
  });
}

GRADED_TEST(Outcomes, UnknownAtTheDeadline, 1,
            "a call that gets no response ends as Unknown when request_timeout expires, neither "
            "early nor late" +
                cite("4d.5", "4d.6")) {
  // Neither timeout is a multiple of retry_interval, so each expires between two retries.
  for (const Duration request_timeout : {3'050ms, 60'050ms}) {
    simulate({.options = limited}, retry_until_the_deadline, request_timeout);
  }
}

GRADED_TEST(Outcomes, ADeposedLeader, 2,
            "a call does not end as Done just because another command was committed at its index" +
                cite("4d.5")) {
  for (const std::size_t size : {3U, 5U}) {
    simulate({.options = limited, .runs = 3}, [=](World& world) {
      KvCluster cluster(world, size, /*clients=*/2);
      const NodeId one = cluster.clients().front();
      const NodeId other = cluster.clients().back();
      cluster.execute(one, Put{"x", "a"});
      const NodeId leader = cluster.wait_for_leader();

      // 1. An isolated leader accepts a call, while a successor commits others at the same index.
      cut(world, {leader}, cluster.others(leader));
      cut(world, {one}, cluster.others(leader));
      const std::size_t call = cluster.call(one, Append{"x", "lost"});
      world.run_for(100ms);  // lets the request enter the old leader's log
      cluster.wait_for_leader(cluster.others(leader));
      for (int i = 0; i < 5; ++i) cluster.execute(other, Append{"y", "."});

      // 2. The old leader applies those entries, and must not report success to its waiting client.
      world.heal();
      cut(world, {one}, cluster.others(leader));
      world.run_for(3s);        // ample time for the successor to repair the old leader's log
      cluster.get(other, "x");  // if the call ended as Done, this read is not linearizable

      // 3. Once the client can reach the successor, its retry takes effect.
      world.heal();
      cluster.wait_until_done(call);
      cluster.expect_value(other, "x", "alost");
    });
  }
}

/// Tempts a client to report Failed for a call that will take effect:
/// 1. The call's entry reaches all servers, but the acknowledgments are lost.
/// 2. We isolate the servers from each other, and let the client retry at the followers until the
///    client gives up.
/// 3. After healing, the next leader commits the entry.
void refuse_a_replicated_call(World& world, Duration request_timeout) {
  KvCluster cluster(world, /*servers=*/3, /*clients=*/2, /*raft=*/{}, request_timeout);
  const NodeId client = cluster.clients().front();
  cluster.execute(client, Put{"x", "a"});

  const NodeId leader = cluster.wait_for_leader();
  for (const NodeId follower : cluster.others(leader)) world.cut_one_way(follower, leader);
  const std::size_t call = cluster.call(client, Append{"x", "b"});
  world.run_for(200ms);  // lets the entry reach the followers

  for (const NodeId server : cluster.servers()) cut(world, {server}, cluster.others(server));
  cut(world, {client}, {leader});
  cluster.wait_for_end(call);

  world.heal();
  cluster.get(cluster.clients().back(), "x");  // the history shows whether the call took effect
}

GRADED_TEST(Outcomes, CommittedByTheNextLeader, 1,
            "a call does not end as Failed when its leader is deposed, because the next leader may "
            "commit it" +
                cite("4d.5")) {
  // These timeouts are one retry_interval apart, so the last attempt goes to a different server.
  for (const Duration request_timeout : {5'000ms, 5'200ms, 5'400ms}) {
    simulate({.options = limited}, refuse_a_replicated_call, request_timeout);
  }
}

}  // namespace
}  // namespace octet::kv::grader
