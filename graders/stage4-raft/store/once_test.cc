#include <algorithm>
#include <memory>

#include "graders/stage4-raft/store/kv_cluster.h"

/// Tests that each call takes effect exactly once despite retries and duplicates (4d.2, 4d.3).
namespace octet::kv::grader {
namespace {

/// Drops all messages from servers to clients until the next heal().
void drop_replies(World& world, const KvCluster& cluster) {
  world.drop([&](const Envelope& message) {
    return std::ranges::contains(cluster.servers(), message.from) &&
           std::ranges::contains(cluster.clients(), message.to);
  });
}

/// Runs until all servers that are up hold this value of "x".
void wait_until_all_hold(World& world, const KvCluster& cluster, const std::string& value) {
  const auto holds = [&](NodeId id) {
    if (!world.is_up(id)) return true;
    const View view = cluster.view(id);
    const auto found = view.values.find("x");
    return found != view.values.end() && found->second == value;
  };
  const std::vector<NodeId>& servers = cluster.servers();
  if (world.run_until([&] { return std::ranges::all_of(servers, holds); }, cluster.bound())) return;

  const NodeId id = *std::ranges::find_if_not(servers, holds);
  grading::fail(about_field(id, "values.x") +
                describe("expected \"x\" to be {} at all servers, but it is {} at {}",
                         in_quotes(value), in_quotes(cluster.view(id).values["x"]), name(id)) +
                cite("4d.6"));
}

/// Makes a call whose reply is dropped, and runs until "x" has this value on all servers. Replies
/// will continue to be dropped until the next heal().
std::size_t call_without_answer(World& world, KvCluster& cluster, const Operation& operation,
                                const std::string& value) {
  drop_replies(world, cluster);
  const std::size_t call = cluster.call(cluster.clients().front(), operation);
  wait_until_all_hold(world, cluster, value);
  return call;
}

GRADED_TEST(Once, ALostReply, 2,
            "a call takes effect once, even if its reply is lost and the client retries" +
                cite("4d.2")) {
  simulate({.options = limited}, [](World& world) {
    KvCluster cluster(world, /*servers=*/3, /*clients=*/1);
    const NodeId client = cluster.clients().front();
    cluster.execute(client, Put{"x", "a"});

    // 1. The client retries an Append for two seconds, which must not append again.
    const NodeId leader = cluster.wait_for_leader();
    const std::size_t call = call_without_answer(world, cluster, Append{"x", "b"}, "ab");
    world.jump_clock(leader, 24h);  // would expire a session that depends on the wall clock
    world.run_for(2s);
    world.heal();
    cluster.wait_until_done(call);
    cluster.expect_value(client, "x", "ab");

    // 2. It retries a Cas, which would find the wrong value if it were executed again.
    const std::size_t swap = call_without_answer(world, cluster, Cas{"x", "ab", "c"}, "c");
    world.run_for(2s);
    world.heal();
    EXPECT_EQ(cluster.wait_until_done(swap), Result(Swapped{true}))
        << about_call(world, cluster.record(swap))
        << "a retried Cas must return its original result" << cite("4d.2");
  });
}

/// Lets time pass with the clients stopped, since even an idle client might keep firing timers.
void run_without_clients(World& world, const KvCluster& cluster, Duration time) {
  for (const NodeId client : cluster.clients()) world.crash(client);
  world.run_for(time);
}

/// Adds a client whose timeouts suit with_long_timeouts().
NodeId add_patient_client(KvCluster& cluster) {
  return cluster.add_client({.servers = {}, .retry_interval = 1min, .request_timeout = 1h});
}

GRADED_TEST(Once, ADelayedDuplicate, 1,
            "a delayed duplicate of a request has no effect, even after many later calls from the "
            "same client" +
                cite("4d.2")) {
  simulate({.options = limited}, [](World& world) {
    KvCluster cluster(world, /*servers=*/3, /*clients=*/1);
    const NodeId client = cluster.clients().front();
    cluster.wait_for_leader();

    world.duplicate(sent_by(client), 1min);
    cluster.execute(client, Append{"x", "a"});
    world.heal();

    for (int i = 0; i < 150; ++i) cluster.execute(client, Put{"y", std::to_string(i)});
    world.run_for(1min);
    cluster.expect_value(client, "x", "a");
  });
}

GRADED_TEST(Once, ADuplicateHoursLater, 1,
            "a duplicate of a request has no effect, even if it arrives hours later" +
                cite("4d.2")) {
  simulate({.options = limited}, [](World& world) {
    KvCluster cluster(world, /*servers=*/3, /*clients=*/1, with_long_timeouts());
    const NodeId client = cluster.clients().front();
    cluster.wait_for_leader();

    world.duplicate(sent_by(client), 5h);
    cluster.execute(client, Append{"x", "a"});

    world.heal();
    run_without_clients(world, cluster, 6h);
    cluster.expect_value(add_patient_client(cluster), "x", "a");
  });
}

GRADED_TEST(Once, ADuplicateAfterManyClients, 1,
            "a duplicate of a request has no effect, even after calls from more than a thousand "
            "other clients" +
                cite("4d.2")) {
  if (ScopedAlgorithm::algorithm() != consensus::Algorithm::raft) return;  // 4j to 4l skip this
  grading::simulate_untraced(limited, [](World& world) {
    KvCluster cluster(world, /*servers=*/1, /*clients=*/1, with_long_timeouts());
    const NodeId server = cluster.wait_for_leader();

    world.duplicate(sent_by(cluster.clients().front()), 20h);
    cluster.execute(cluster.clients().front(), Append{"x", "a"});
    world.heal();

    for (int i = 0; i < over_a_thousand; ++i) {
      const NodeId client = add_patient_client(cluster);
      cluster.execute(client, Put{std::to_string(i), ""});
      world.crash(client);
    }

    // Pause the server, which might otherwise keep sending to all those clients.
    world.pause(server);
    run_without_clients(world, cluster, 20h);
    world.resume(server);
    cluster.expect_value(add_patient_client(cluster), "x", "a");
  });
}

/// Keeps `leader` from committing until the next heal(). It still hears from clients, and its
/// followers still receive its entries.
void drop_acknowledgments(World& world, const KvCluster& cluster, NodeId leader) {
  world.drop([&cluster, leader](const Envelope& message) {
    return message.to == leader && std::ranges::contains(cluster.servers(), message.from);
  });
}

/// Gets two copies of a call into the log before either is applied. Since different leaders propose
/// them, neither leader can recognize a duplicate when the request arrives.
void retry_before_the_call_is_applied(World& world) {
  KvCluster cluster(world, /*servers=*/3, /*clients=*/1);
  const NodeId client = cluster.clients().front();
  cluster.execute(client, Put{"x", "a"});

  // 1. The leader replicates the call, but crashes before it can commit.
  const NodeId old = cluster.wait_for_leader();
  drop_acknowledgments(world, cluster, old);
  const std::size_t call = cluster.call(client, Append{"x", "b"});
  world.run_for(2 * cluster.raft().heartbeat_interval);
  world.crash(old);

  // 2. Its successor inherits the entry, and can't commit until the client has tried every server.
  drop_acknowledgments(world, cluster, cluster.wait_for_leader());
  constexpr int retries = 4;
  world.run_for(retries * cluster.client_config(client).retry_interval);

  world.heal();
  cluster.wait_until_done(call);
  cluster.expect_value(client, "x", "ab");
}

GRADED_TEST(Once, RetryAtANewLeader, 3,
            "a call that is retried at a new leader takes effect once, whether or not the old "
            "leader had executed it" +
                cite("4d.3")) {
  simulate({.options = limited, .runs = 3}, retry_before_the_call_is_applied);

  for (const std::size_t size : {3U, 5U}) {
    simulate({.options = limited}, [=](World& world) {
      KvCluster cluster(world, size, /*clients=*/2);
      const NodeId client = cluster.clients().front();
      std::string written;
      for (int round = 0; round < 3; ++round) {
        cluster.execute(client, Put{"y", "."});
        const NodeId leader = cluster.wait_for_leader();

        written += "a";
        const std::size_t call = call_without_answer(world, cluster, Append{"x", "a"}, written);

        world.crash(leader);
        world.heal();
        cluster.wait_until_done(call);
        cluster.expect_value(cluster.clients().back(), "x", written);
        cluster.recover(leader);
      }
    });
  }
}

GRADED_TEST(Once, AllServersRestart, 1,
            "a call takes effect once, even if all servers restart before the client retries" +
                cite("4d.3")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    KvCluster cluster(world, /*servers=*/3, /*clients=*/1);
    const NodeId client = cluster.clients().front();
    cluster.execute(client, Put{"x", "a"});

    const std::size_t call = call_without_answer(world, cluster, Append{"x", "b"}, "ab");
    for (const NodeId id : cluster.servers()) {
      world.crash(id);
      if (!ScopedAlgorithm::has_disks()) cluster.recover(id);  // rolling restart
    }
    for (const NodeId id : cluster.servers()) world.restart(id);
    world.heal();

    cluster.wait_until_done(call);
    cluster.expect_value(client, "x", "ab");
  });
}

/// Copies of the replies to the first incarnation arrive while the next one waits for its own.
void replay_old_replies(World& world) {
  KvCluster cluster(world, /*servers=*/3, /*clients=*/1);
  const NodeId client = cluster.clients().front();
  world.duplicate(sent_to(client), 5s);
  cluster.expect_value(client, "x", "");
  cluster.execute(client, Put{"x", "a"});

  world.heal();
  cluster.restart(client);
  world.drop(sent_by(client));
  const std::size_t call = cluster.call(client, Get{"x"});
  world.run_for(6s);

  world.heal();
  cluster.wait_until_done(call);
}

GRADED_TEST(
    Once, AClientRestarts, 1,
    "the calls of a restarted client count as new calls, although their numbers start at 1 again" +
        cite("4d.3")) {
  simulate({.options = limited}, replay_old_replies);

  // We replay requests from before the restart, and set the wall clock back between incarnations.
  simulate({.options = limited, .runs = 3}, [](World& world) {
    KvCluster cluster(world, /*servers=*/3, /*clients=*/1);
    const NodeId client = cluster.clients().front();
    world.jump_clock(client, 2h);
    cluster.restart(client);

    world.duplicate(sent_by(client), 1s);
    for (const char* part : {"a", "b", "c"}) cluster.execute(client, Append{"x", part});

    world.heal();
    world.jump_clock(client, -1h);
    cluster.restart(client);
    cluster.execute(client, Append{"x", "d"});

    world.run_for(2s);
    cluster.expect_value(client, "x", "abcd");
  });
}

GRADED_TEST(Once, AClientCrashesDuringItsFirstCall, 1,
            "the calls of a restarted client count as new calls, even if it crashed right after "
            "sending its first request" +
                cite("4d.3")) {
  // The client crashes right after its first call, before its disk has written anything.
  simulate({.options = limited, .runs = 20}, [](World& world) {
    KvCluster cluster(world, /*servers=*/1, /*clients=*/1);
    const NodeId client = cluster.clients().front();
    cluster.execute(client, Put{"x", "a"});

    cluster.restart(client);
    world.run_for(1ms);
    cluster.call(client, Append{"x", "b"});
    cluster.restart(client);
    world.run_for(100ms);  // lets the first call arrive before the next one

    cluster.execute(client, Append{"x", "c"});
    const std::string value = cluster.get(client, "x");
    EXPECT_TRUE(value == "ac" || value == "abc")
        << "expected \"ac\" or \"abc\", because the calls of a restarted client are new ones; the "
           "value is "
        << quote(value) << cite("4d.3");
  });
}

GRADED_TEST(Once, AnotherClientWrites, 1,
            "a duplicate of a Put or of an unsuccessful Cas does not overwrite another client's "
            "later write" +
                cite("4d.2")) {
  for (const Operation& operation : {Operation(Put{"x", "a"}), Operation(Cas{"x", "b", "a"})}) {
    for (const bool restarts : {false, true}) {
      simulate({.options = limited}, [&](World& world) {
        KvCluster cluster(world, /*servers=*/3, /*clients=*/2);
        const NodeId client = cluster.clients().front();
        cluster.wait_for_leader();

        world.duplicate(sent_by(client), 3s);
        cluster.execute(client, operation);
        if (restarts) {
          cluster.restart(client);
          cluster.execute(client, Put{"y", "."});
        }

        cluster.execute(cluster.clients().back(), Put{"x", "b"});
        world.run_for(4s);
        cluster.expect_value(cluster.clients().back(), "x", "b");
      });
    }
  }
}

/// Makes the client retry many calls that have already taken effect. Run this on a network that
/// keeps messages in order. With reordering, a correct client could flood the network by resending
/// all earlier calls whenever a later one completes.
void lose_many_answers(World& world, int count) {
  KvCluster cluster(world, /*servers=*/1, /*clients=*/1, /*raft=*/{}, /*request_timeout=*/1h);
  const NodeId client = cluster.clients().front();
  cluster.execute(client, Put{"x", ""});

  drop_replies(world, cluster);
  std::vector<std::size_t> calls;
  for (int i = 0; i < count; ++i)
    calls.push_back(cluster.call(client, Cas{std::to_string(i), "", "a"}));

  world.run_for(100ms);
  world.heal();
  for (const std::size_t call : calls) cluster.wait_until_done(call);
}

GRADED_TEST(Once, ReorderedCalls, 1,
            "all calls that a client has in flight take effect, in whatever order they arrive" +
                cite("4d.2")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    KvCluster cluster(world, /*servers=*/3, /*clients=*/1);
    const NodeId client = cluster.clients().front();
    cluster.execute(client, Put{"x", ""});

    // Delay every other request, so that the next one overtakes it.
    auto messages = std::make_shared<int>(0);
    world.delay(
        [=](const Envelope& message) { return message.from == client && (*messages)++ % 2 == 0; },
        50ms);

    std::vector<std::size_t> calls;
    for (const char* part : {"a", "b", "c", "d", "e", "f"}) {
      calls.push_back(cluster.call(client, Append{"x", part}));
    }
    for (const std::size_t call : calls) cluster.wait_until_done(call);

    world.heal();
    const std::string value = cluster.get(client, "x");
    EXPECT_EQ(value.size(), calls.size())
        << "each of six Appends must take effect once, but the value is " << quote(value)
        << cite("4d.2");
  });
}

GRADED_TEST(Once, ManyLostReplies, 1,
            "a client gets the original result of every call, however many replies were lost" +
                cite("4d.2")) {
  // The challenges retest the same store code and can make do with fewer calls.
  const int count =
      ScopedAlgorithm::algorithm() == consensus::Algorithm::raft ? over_a_thousand : 140;
  grading::simulate_untraced(in_order, [=](World& world) { lose_many_answers(world, count); });
}

}  // namespace
}  // namespace octet::kv::grader
