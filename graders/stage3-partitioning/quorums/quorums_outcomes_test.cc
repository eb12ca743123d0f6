#include <fmt/format.h>

#include <memory>

#include "graders/harness/world/about.h"
#include "graders/stage3-partitioning/quorums/store_load.h"

/// Tests timeouts and retries, as well as late and duplicate messages.
namespace octet::store::grader {
namespace {

GRADED_TEST(Quorums, RequestsTimeOut, 3,
            "a request without a quorum ends once, at request_timeout, and a write that may have "
            "reached a replica ends as Unknown" +
                cite("3e.6")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 5, .members = 3, .request_timeout = 400ms});
    const NodeId node = store.others("k").front();

    // Requests reach the owners, but their responses are lost.
    for (const NodeId owner : store.owners("k")) world.cut_one_way(owner, node);
    const std::size_t put = store.put(node, "k", "a");
    const std::size_t get = store.get(node, "k");
    const std::size_t del = store.del(node, "k");
    for (const std::size_t request : {put, get, del}) store.expect_failure(request);

    world.heal();
    world.run_for(2 * store.request_bound());
    store.read(store.owners("k").front(), "k");
  });

  // This time, the requests themselves are lost.
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 4, .members = 3});
    const NodeId node = store.others("k").front();

    cut(world, {node}, store.owners("k"));
    const std::size_t put = store.put(node, "k", "a");
    const std::size_t get = store.get(node, "k");
    for (const std::size_t request : {put, get}) store.expect_failure(request);

    world.heal();
    world.run_for(2 * store.request_bound());
    store.write(node, "k", "b");
    store.read(node, "k");
  });
}

/// The first run isolates one of the three replicas, whereas the second has no faults.
GRADED_TEST(Quorums, NoWaitingForAllReplicas, 1,
            "a request completes as soon as a quorum has responded" + cite("3e.6")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 5, .members = 3, .request_timeout = 10s});
    world.isolate(store.owners("k").back());
    const Duration well_before_the_timeout = store.config().request_timeout / 2;

    for (const NodeId node : {store.owners("k").front(), store.others("k").front()}) {
      for (const Level level : {Level::eventual, Level::causal}) {
        const std::size_t put =
            store.put(node, "k", fmt::format("{}", store.requests()), {}, level);
        store.expect_stored(put);
        const std::size_t get = store.get(node, "k", level);
        store.expect_got(get);

        for (const std::size_t request : {put, get}) {
          const ClientCall& asked = store.call_record(request);
          EXPECT_LT(asked.ended_at - asked.at, well_before_the_timeout)
              << "two replicas are enough and can be reached, so the request must not wait "
                 "for the third"
              << cite("3e.6") << store.about_response(request);
        }
      }
    }
  });

  simulate({}, [](World& world) {
    StoreCluster store(world, {.request_timeout = 1min, .retry_interval = 10s});
    const Duration well_before_a_retry = store.config().retry_interval / 2;
    store.replace(store.nodes().front(), "k", "a");
    EXPECT_LT(world.now(), well_before_a_retry)
        << "without faults, a request must not wait for a retry" << cite("3e.6")
        << grading::about_messages({.from = store.nodes().front()});
  });

  // Replies add up, even if the coordinator never reaches two replicas at the same time.
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 4, .members = 3, .request_timeout = 1min});
    const NodeId node = store.others("k").front();
    const std::vector<NodeId> owners = store.owners("k");

    for (const bool reads : {false, true}) {
      world.isolate(node);
      const std::size_t request = reads ? store.get(node, "k") : store.put(node, "k", "a");
      for (const NodeId owner : {owners[0], owners[1]}) {
        world.isolate(node).heal_one_way(node, owner).heal_one_way(owner, node);
        world.run_for(20 * store.config().retry_interval);
        world.isolate(node).run_for(5 * store.config().retry_interval);
      }

      if (reads) {
        store.expect_got(request);
      } else {
        store.expect_stored(request);
      }
    }
  });
}

/// Drops and counts all messages for twenty retry intervals.
GRADED_TEST(Quorums, RetriesFollowTheInterval, 1,
            "a coordinator retransmits about once per retry_interval" + cite("3e.6")) {
  // One attempt per interval takes three messages (3e.6). We allow about three times as many
  // messages, or an attempt in only about every other interval.
  static constexpr std::size_t intervals = 20;
  static constexpr std::size_t max_messages = 10 * intervals;
  static constexpr std::size_t min_attempts = intervals / 2 - 1;

  simulate({}, [](World& world) {
    StoreCluster store(world,
                       {.nodes = 4, .members = 3, .request_timeout = 20s, .retry_interval = 1s});
    const NodeId node = store.others("k").front();

    std::vector<Duration> sent;
    world.drop([&](const Envelope& message) {
      if (message.from == node) sent.push_back(world.now());
      return true;
    });

    store.expect_failure(store.put(node, "k", "a"));
    EXPECT_LE(sent.size(), max_messages)
        << "the coordinator sends too many messages for one write "
           "to three replicas in 20 retry intervals"
        << cite("3e.6") << grading::about({node}) << grading::about_messages({.from = node});
    EXPECT_GE(std::set(sent.begin(), sent.end()).size(), min_attempts)
        << "the coordinator makes too few attempts in 20 retry intervals" << cite("3e.6")
        << grading::about({node}) << grading::about_messages({.from = node});
  });
}

/// Starts requests at 0, 400 and 950 ms while the network is down, and heals it when the first
/// times out at 1 s. Later requests must neither extend that deadline nor expire with it.
GRADED_TEST(Quorums, EachRequestHasItsOwnTimeout, 1,
            "overlapping requests time out independently of one another" + cite("3e.6")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 4, .members = 3});
    const NodeId node = store.others("k").front();
    world.drop(every_message);

    const std::size_t first = store.get(node, "k");
    world.run_for(400ms);
    const std::size_t second = store.put(node, "k", "a");
    world.run_for(550ms);
    const std::size_t get = store.get(node, "k");
    const std::size_t put = store.put(node, "k", "b");

    store.expect_failure(first);
    world.heal();
    store.wait(second);
    store.expect_got(get);
    store.expect_stored(put);
  });
}

GRADED_TEST(Quorums, NothingExtendsTheTimeout, 1,
            "late responses, rejections and new maps do not extend request_timeout" +
                cite("3e.6")) {
  for (const bool moved : {false, true}) simulate({}, answer_late, Level::eventual, moved);
}

enum class RequestKind { put, get };

/// Restarts a coordinator with requests in flight, so that the responses (delayed by 200 ms) reach
/// the next incarnation. We also rewind its wall clock to defeat ids based on time. `former` and
/// `next` list each incarnation's requests.
void ask_across_a_restart(World& world, StoreCluster& store, const std::vector<RequestKind>& former,
                          const std::vector<RequestKind>& next) {
  const NodeId node = store.others("k").front();
  const auto ask = [&](RequestKind kind) {
    if (kind == RequestKind::get) return store.get(node, "k");
    return store.put(node, "k", fmt::format("value {}", store.requests()));
  };

  world.delay(sent_to(node), 200ms);
  for (const RequestKind kind : former) ask(kind);

  world.run_for(50ms);
  world.crash(node);
  world.jump_clock(node, -world.now());
  world.restart(node);
  world.heal();
  for (const NodeId owner : store.owners("k")) world.cut_one_way(node, owner);

  std::vector<std::size_t> requests;
  for (const RequestKind kind : next) requests.push_back(ask(kind));
  for (const std::size_t request : requests) {
    if (is_success(store.wait(request)))
      fail(
          "after its coordinator restarted and the wall clock jumped back, a request succeeded "
          "although no replica received it" +
          cite("3e.1") + store.about_response(request));
  }
}

GRADED_TEST(Quorums, RepliesToAnOldIncarnation, 2,
            "after a restart, responses meant for the node's previous incarnation do not count "
            "toward its new requests" +
                cite("3e.1")) {
  simulate({.runs = 2}, [](World& world) {
    StoreCluster store(world, {.nodes = 4, .members = 3});
    constexpr RequestKind put = RequestKind::put;
    constexpr RequestKind get = RequestKind::get;
    ask_across_a_restart(world, store, {put, put, get, get}, {put, get, put, get});

    world.heal();
    store.write(store.others("k").front(), "k", "last");
  });
}

GRADED_TEST(Quorums, TakesEffectOnce, 2,
            "a write that the coordinator has to retry leaves a single value" + cite("3e.5")) {
  simulate({}, [](World& world) {  // the responses are dropped
    StoreCluster store(world, {.nodes = 5, .members = 3});
    const NodeId node = store.others("k").front();

    world.drop(sent_to(node));
    const std::size_t put = store.put(node, "k", "a");
    world.run_for(350ms);
    world.heal();
    store.expect_stored(put);

    EXPECT_EQ(store.read(node, "k").values, Values{"a"})
        << "a retried write must leave exactly one value, not a sibling per attempt" << cite("3e.5")
        << store.about_last_response();
  });
}

GRADED_TEST(Quorums, LateDuplicatesChangeNothing, 2,
            "delayed duplicates never bring back a value that was replaced or deleted" +
                cite("3e.3", "3e.5")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 5, .members = 3});
    const NodeId node = store.others("k").front();

    world.duplicate(every_message, 700ms);
    store.write(node, "k", "a");
    store.replace(node, "k", "b");
    store.write(node, "d", "a");
    store.replace(node, "d", std::nullopt);

    world.heal();
    world.run_for(2s);
    for (const NodeId any : store.nodes()) {
      EXPECT_EQ(store.read(any, "k").values, Values{"b"})
          << "a late duplicate must not undo a write" << cite("3e.3")
          << store.about_last_response();
      EXPECT_EQ(store.read(any, "d").values, Values())
          << "a late duplicate must not undo a deletion" << cite("3e.3")
          << store.about_last_response();
    }
  });
}

}  // namespace
}  // namespace octet::store::grader
