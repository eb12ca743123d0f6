#include <string>

#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/stage7-crdt-bft/kademlia/peers.h"
#include "runtime/describe.h"

/// Tests of storing, republishing, expiring and overwriting values.
namespace octet::kademlia::grader {
namespace {

using namespace std::string_literals;

/// Checks that `survivor` holds a copy by crashing all the other nodes near the key. `survivor` and
/// `publisher` are ranks by distance, and can be equal.
void expect_copy_at(World& world, std::size_t survivor, std::size_t publisher) {
  Peers peers(world, {.k = 3});
  peers.join(random_ids(world, /*count=*/12));
  peers.settle();
  const Key key = random_keys(world, /*count=*/1).front();
  const std::vector<NodeId> nodes = peers.by_distance(key);
  peers.expect_value(key, std::nullopt, "no value has been stored" + cite("7h.6"));

  // Delay the survivor's copy and duplicate the acknowledgments, to catch a Store that completes
  // early.
  const auto is_slow = [&](const sim::Envelope& message) {
    return message.from == nodes[publisher] &&
           (message.to == nodes[survivor] || publisher == survivor);
  };
  world.duplicate([&](const sim::Envelope& message) { return message.to == nodes[publisher]; });
  world.delay(is_slow, 300ms);
  peers.store(nodes[publisher], key, "a value");
  world.heal();

  if (publisher == survivor) {
    peers.expect_value(key, "a value", "it has been stored" + cite("7h.6"));
  } else {
    world.isolate(nodes[publisher]);  // drops any copy still in flight
  }

  // Crash the three closest nodes, the next one and the farthest, which may have published.
  for (const std::size_t other : {0U, 1U, 2U, 3U, 11U}) {
    if (other != survivor) world.crash(nodes[other]);
  }
  peers.settle();
  peers.expect_value(key, "a value",
                     "node " + format_ids({nodes[survivor]}) +
                         " was one of the 3 closest when it was stored, and is up" + cite("7h.6"));
}

GRADED_TEST(Kademlia, TheClosestKeepAValue, 1,
            "each of the k closest nodes stores a value, so any one of them is enough to find it" +
                cite("7h.6")) {
  for (const std::size_t survivor : {0U, 1U, 2U}) {
    simulate({}, [=](World& world) { expect_copy_at(world, survivor, /*publisher=*/11); });
    simulate({}, [=](World& world) { expect_copy_at(world, survivor, /*publisher=*/survivor); });
  }
}

GRADED_TEST(Kademlia, ConcurrentStores, 1,
            "many concurrent Stores all succeed, even in a network with a single node" +
                cite("7h.6")) {
  for (const std::size_t size : {1U, 2U, 5U}) {
    simulate({}, [=](World& world) {
      Peers peers(world, {.k = 2, .refresh_interval = 1min});
      peers.join(random_ids(world, size));
      peers.settle();

      const NodeId at = peers.up().back();
      const std::uint32_t count = size == 2 ? 300 : 2;  // the first value is empty
      std::vector<Peers::Call> calls;
      for (std::uint32_t key = 0; key < count; ++key) {
        calls.push_back({at, Store{.key = key, .value = std::string(key, 'v')}});
      }
      peers.run(calls);

      for (std::uint32_t key = 0; key < count; ++key) {
        peers.expect_value(key, std::string(key, 'v'), "it has been stored" + cite("7h.6"));
      }
    });
  }
}

GRADED_TEST(Kademlia, Republishing, 9,
            "a value survives while the closest nodes crash one after another and new nodes join" +
                cite("7h.7")) {
  simulate({.runs = 2}, [](World& world) {
    const Config config = {.k = 4};
    Peers peers(world, config);
    std::vector<NodeId> ids = random_ids(world, /*count=*/28);
    const auto first_newcomer = ids.begin() + 12;
    peers.join({ids.begin(), first_newcomer});
    peers.settle();

    const Key key = random_keys(world, /*count=*/1).front();
    peers.store(peers.by_distance(key).front(), key, "a value");  // the first node to crash
    const Key adjacent_key = key.value ^ 1;                       // stored on the same nodes
    peers.store(peers.by_distance(key).back(), adjacent_key, "another value");

    // In each round, the two closest nodes crash and two new ones join.
    for (auto next = first_newcomer; next != ids.end(); next += 2) {
      const std::vector<NodeId> closest = peers.by_distance(key);
      world.crash(closest[0]);
      world.crash(closest[1]);
      peers.join({next[0], next[1]});
      world.run_for(config.refresh_interval + 1min);
    }

    peers.settle();
    peers.expect_value(key, "a value",
                       "2 of its 4 copies survived each round of crashes" + cite("7h.7"));
    peers.expect_value(adjacent_key, "another value",
                       "2 of its 4 copies survived each round of crashes" + cite("7h.7"));
  });
}

GRADED_TEST(
    Kademlia, RestartedAndNewNodesGetCopies, 5,
    "a value is republished to nodes that have restarted, and to closer nodes that have joined" +
        cite("7h.7")) {
  simulate({}, [](World& world) {
    Peers peers(world, {.k = 3, .refresh_interval = 10min});
    const std::vector<NodeId> ids = random_ids(world, /*count=*/8);
    peers.join(ids);
    peers.settle();

    const Key key = ids[1].value ^ 0x100;
    const std::vector<NodeId> old = peers.by_distance(key);
    peers.store(old.back(), key, "a value");

    // Two of the closest nodes restart, and later the third one.
    constexpr Duration time_to_republish = 11min;  // a refresh interval, and a minute to finish
    world.run_for(time_to_republish);
    world.crash(old[0]);
    world.restart(old[0]);
    world.run_for(1s);
    world.crash(old[1]);
    world.restart(old[1]);
    world.run_for(time_to_republish);
    world.crash(old[2]);
    world.restart(old[2]);
    peers.settle();
    peers.expect_value(key, "a value", "there was time to replace the lost copies" + cite("7h.7"));

    // Three closer nodes join, and one refresh interval later the old ones crash.
    peers.join({key.value ^ 2, key.value ^ 4, key.value ^ 8});
    world.run_for(time_to_republish);
    world.crash(old[0]);
    world.crash(old[1]);
    world.crash(old[2]);
    peers.settle();
    peers.expect_value(key, "a value", "there was time to hand it to the new nodes" + cite("7h.7"));
  });
}

/// After reading a value, a node restarts and looks up another key just as duplicates of the old
/// replies arrive.
GRADED_TEST(Kademlia, RepliesFromBeforeARestart, 1,
            "a restarted node does not mistake old replies for replies to its new requests" +
                cite("7h.7")) {
  simulate({}, [](World& world) {
    Peers peers(world, {.k = 3, .refresh_interval = 10min});
    const std::vector<NodeId> ids = random_ids(world, /*count=*/8);
    peers.join(ids);
    peers.settle();
    const Key key = ids[1].value ^ 0x100;
    peers.store(peers.by_distance(key).back(), key, "a value");

    const NodeId at = ~key.value;
    peers.join({at});
    peers.expect_value(key, "a value", "it has been stored" + cite("7h.6"));

    // Five seconds after a restart, the node reads the value. The replies are repeated 10 s later.
    const auto is_to_it = [at](const sim::Envelope& message) { return message.to == at; };
    world.crash(at);
    world.restart(at);
    world.run_for(5s);
    world.duplicate(is_to_it, 10s);
    const Duration asked = world.now();
    peers.run({{at, Get{.key = key}}});
    world.heal();
    world.run_for(asked + 5s - world.now());

    // The node loses its memory five seconds after the request.
    world.crash(at);
    world.restart(at);
    world.run_for(5s);

    // The old replies arrive now, ahead of the real ones.
    world.delay(is_to_it, 300ms);
    const std::vector<Output> results = peers.run({{at, Get{.key = key.value ^ 1}}});
    if (!std::get<GetResult>(results.front()).value) return;
    fail(describe("node {} must get no value for key {}, which was never stored; it gets one, "
                  "while replies from before its restart arrive",
                  at, id_text(key.value ^ 1)) +
         cite("7h.7"));
  });
}

GRADED_TEST(Kademlia, ManyValuesAreRepublished, 5,
            "a closer node that joins takes over all values, however many there are" +
                cite("7h.7")) {
  constexpr std::uint32_t keys = grading::large_count;
  grading::simulate_untraced({}, [](World& world) {
    Peers peers(world, {.k = 1, .refresh_interval = 10min});
    constexpr std::uint32_t farthest = ~0U;  // from all of the keys
    peers.join({farthest});
    for (std::uint32_t key = 0; key < keys; ++key) peers.store(farthest, key, "a value");

    // The old node gets two refresh intervals to hand the values over before it forgets them.
    peers.join({1});
    world.run_for(21min);
    world.crash(farthest);
    world.restart(farthest);
    peers.settle();

    for (std::uint32_t key = 0; key < keys; ++key) {
      peers.expect_value(key, "a value", "node 1 had time to take over all values" + cite("7h.7"));
    }
  });
}

/// Lets the network settle while the clocks of node `ahead` gain five hours.
void settle_with_clock_skew(World& world, Peers& peers, NodeId ahead) {
  constexpr int drift_ppm = 500'000;  // half as fast again, for the ten hours of settle()
  world.skew_clock(ahead, drift_ppm);
  peers.settle();
  world.skew_clock(ahead, 0);
}

GRADED_TEST(Kademlia, ValuesExpire, 1,
            "a value disappears once `expiry` has passed since it was last stored" + cite("7h.8")) {
  simulate({}, [](World& world) {
    Peers peers(world, {.k = 3, .expiry = 6h});
    peers.join(random_ids(world, /*count=*/8));
    settle_with_clock_skew(world, peers, peers.up().front());
    const std::vector<Key> keys = random_keys(world, /*count=*/2);
    for (const Key key : keys) peers.store(peers.up().front(), key, "a value");

    world.run_for(5h + 55min);
    peers.expect_value(keys[0], "a value", "it was stored less than 6 hours ago" + cite("7h.8"));
    peers.store(peers.up().back(), keys[1], "a value");

    world.run_for(65min);
    peers.expect_value(keys[0], std::nullopt,
                       "it was stored 7 hours ago and expires after 6 hours" + cite("7h.8"));
    peers.expect_value(keys[1], "a value", "it was stored again an hour ago" + cite("7h.8"));

    peers.join({keys[1].value ^ 1});  // the closest node to this key
    world.run_for(5h + 55min);
    peers.expect_value(keys[1], std::nullopt,
                       "it was stored 7 hours ago and expires after 6 hours" + cite("7h.8"));
  });
}

GRADED_TEST(Kademlia, AStoreAfterExpiry, 1,
            "a value that has just expired does not win against a new one" + cite("7h.8", "7h.9")) {
  simulate({}, [](World& world) {
    Peers peers(world, {.k = 3, .expiry = 2h});
    peers.join(random_ids(world, /*count=*/5));
    peers.settle();
    const Key key = random_keys(world, /*count=*/1).front();

    for (const char* const value : {"oldest", "old"}) {
      world.run_for(1min);
      peers.store(peers.up().front(), key, value);
    }

    world.run_for(2h + 1min);
    peers.store(peers.up().back(), key, "new");
    peers.expect_value(key, "new", "it was stored last" + cite("7h.8", "7h.9"));
  });
}

GRADED_TEST(Kademlia, TheLatestValueCounts, 1,
            "a new value replaces the old one, even on a node that missed it, and even if old "
            "messages arrive late" +
                cite("7h.9")) {
  simulate({.runs = 3}, [](World& world) {
    Peers peers(world, {.k = 3});
    peers.join(random_ids(world, /*count=*/10));
    const Key key = random_keys(world, /*count=*/1).front();
    const std::vector<NodeId> nodes = peers.by_distance(key);
    settle_with_clock_skew(world, peers, nodes[5]);
    peers.store(nodes[5], key, "first");
    world.run_for(1min);

    // 1. Duplicates of the second Store's messages arrive after the third Store.
    world.duplicate([](const sim::Envelope&) { return true; }, 2min);
    peers.store(nodes[6], key, "second");
    world.heal();
    peers.expect_value(key, "second", "it was stored last" + cite("7h.9"));

    world.run_for(1min);
    peers.store(nodes[7], key, "third");
    world.run_for(5min);
    peers.expect_value(key, "third", "it was stored last" + cite("7h.9"));

    // 2. One of the key's replicas misses a Store.
    world.isolate(nodes[0]);
    peers.store(nodes[8], key, "fourth");
    world.heal();
    peers.settle();
    peers.expect_value(key, "fourth", "it was stored last" + cite("7h.9"));

    // 3. That replica misses another Store. During the following Store, we make its stale reply
    //    arrive first in one iteration and last in the other.
    for (const bool is_last : {false, true}) {
      world.isolate(nodes[0]);
      peers.store(nodes[8], key, "missed");
      world.heal();
      world.run_for(1min);

      world.delay(
          [&](const auto& message) {
            return (message.from == nodes[0]) == is_last && message.to == nodes[9];
          },
          200ms);
      peers.store(nodes[9], key, "latest");
      world.heal();
      peers.settle();
      peers.expect_value(key, "latest", "it was stored last" + cite("7h.9"));
    }
  });
}

GRADED_TEST(Kademlia, AnyNodeCanOverwrite, 1,
            "any node can overwrite a value, even if it holds the only copy itself" +
                cite("7h.9")) {
  for (const std::size_t size : {1U, 2U, 3U, 6U}) {
    simulate({}, [=](World& world) {
      Peers peers(world, {.k = (size + 1) / 2, .refresh_interval = 5min});
      peers.join(random_ids(world, size));
      peers.settle();

      for (const NodeId at : peers.up()) {
        for (const std::string& value : {"b"s, "a\0\xff"s, ""s, "b"s}) {
          peers.store(at, /*key=*/0, value);
          world.run_for(1min);
          peers.expect_value(/*key=*/0, value, "it was stored last" + cite("7h.9"));
        }
      }
    });
  }
}

}  // namespace
}  // namespace octet::kademlia::grader
