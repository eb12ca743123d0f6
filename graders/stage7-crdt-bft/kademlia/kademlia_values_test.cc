#include <algorithm>

#include "graders/dsl/graded_test.h"
#include "graders/stage7-crdt-bft/kademlia/peers.h"

/// Values, and the nodes that keep them.
namespace octet::kademlia::trial {
namespace {

/// A node stores a value, and `survivor` is one of the 3 closest. All others near the key crash.
/// Both are places in the order of distance, and may be the same.
void expect_copy_at(World& world, std::size_t survivor, std::size_t publisher) {
  Peers peers(world, {.k = 3});
  peers.join(random_ids(world, 12));
  peers.settle();
  const Key key = random_keys(world, 1).front();
  const std::vector<NodeId> nodes = peers.by_distance(key);
  peers.expect_value(key, std::nullopt, "nobody has stored one");
  const auto is_from_publisher = [&](const auto& message) {
    return message.from == nodes[publisher];
  };
  world.delay(is_from_publisher, 300ms);  // so others could ask before they have a copy
  peers.store(nodes[publisher], key, "a value");
  world.heal();
  peers.expect_value(key, "a value", "it has been stored (7h.6)");
  for (const std::size_t other : {0U, 1U, 2U, 3U, 11U}) {
    if (other != survivor) world.crash(nodes[other]);
  }
  peers.settle();
  peers.expect_value(key, "a value",
                     "node " + list({nodes[survivor]}) +
                         " was one of the 3 closest when it was stored, and is up (7h.6)");
}

GRADED_TEST(Kademlia, TheClosestKeepAValue, 1,
            "a value is at each of the k closest nodes, so any one of them is enough (7h.6)") {
  for (const std::size_t survivor : {0U, 1U, 2U}) {
    simulate({}, [=](World& world) { expect_copy_at(world, survivor, 11); });
    simulate({}, [=](World& world) { expect_copy_at(world, survivor, survivor); });
  }
}

GRADED_TEST(Kademlia, AValueOutlivesItsNodes, 1,
            "a value survives when the closest nodes crash one after another, and others come "
            "(7h.7)") {
  simulate({.runs = 2}, [](World& world) {
    const Config config = {.k = 4};
    Peers peers(world, config);
    std::vector<NodeId> ids = random_ids(world, 28);
    peers.join({ids.begin(), ids.begin() + 12});
    peers.settle();
    const Key key = random_keys(world, 1).front();
    peers.store(peers.by_distance(key).front(), key, "a value");  // the first node to crash
    const Key beside = key.value ^ 1;                             // the same nodes keep its value
    peers.store(peers.by_distance(key).back(), beside, "another value");
    for (auto next = ids.begin() + 12; next != ids.end(); next += 2) {
      const std::vector<NodeId> closest = peers.by_distance(key);
      world.crash(closest[0]).crash(closest[1]);
      peers.join({next[0], next[1]});
      world.run_for(config.refresh_interval + 1min);
    }
    peers.settle();
    peers.expect_value(key, "a value", "2 of 4 copies were left each time (7h.7)");
    peers.expect_value(beside, "another value", "2 of 4 copies were left each time (7h.7)");
  });
}

/// Runs until the network has settled. The clocks of this node are five hours ahead then.
void settle_with_other_clocks(World& world, Peers& peers, NodeId ahead) {
  world.skew_clock(ahead, 500'000);
  peers.settle();
  world.skew_clock(ahead, 0);
}

GRADED_TEST(Kademlia, ValuesExpire, 1,
            "a value disappears when `expiry` has passed since it was last stored (7h.8)") {
  simulate({}, [](World& world) {
    Peers peers(world, {.k = 3, .expiry = 6h});
    peers.join(random_ids(world, 8));
    settle_with_other_clocks(world, peers, peers.up().front());
    const std::vector<Key> keys = random_keys(world, 2);
    for (const Key key : keys) peers.store(peers.up().front(), key, "a value");
    world.run_for(5h + 55min);
    peers.expect_value(keys[0], "a value", "it was stored less than 6 hours ago (7h.8)");
    peers.store(peers.up().back(), keys[1], "a value");
    world.run_for(65min);
    peers.expect_value(keys[0], std::nullopt, "it was stored 7 hours ago, for 6 hours (7h.8)");
    peers.expect_value(keys[1], "a value", "it was stored again an hour ago (7h.8)");
    peers.join({keys[1].value ^ 1});  // the closest node to this key
    world.run_for(5h + 55min);
    peers.expect_value(keys[1], std::nullopt, "it was stored 7 hours ago, for 6 hours (7h.8)");
  });
}

GRADED_TEST(Kademlia, TheLatestValueCounts, 1,
            "a new value replaces the old one, even at a node that missed it and when old messages "
            "arrive late (7h.9)") {
  simulate({.runs = 3}, [](World& world) {
    Peers peers(world, {.k = 3});
    peers.join(random_ids(world, 10));
    const Key key = random_keys(world, 1).front();
    const std::vector<NodeId> nodes = peers.by_distance(key);
    settle_with_other_clocks(world, peers, nodes[5]);
    peers.store(nodes[5], key, "first");
    world.run_for(1min);
    // All messages of the second store arrive again, after the third one.
    world.duplicate([](const sim::Envelope&) { return true; }, 2min);
    peers.store(nodes[6], key, "second");
    world.heal();
    peers.expect_value(key, "second", "it was stored last (7h.9)");
    world.run_for(1min);
    peers.store(nodes[7], key, "third");
    world.run_for(5min);
    peers.expect_value(key, "third", "it was stored last (7h.9)");
    // One of the nodes that keep the value misses the next one.
    world.isolate(nodes[0]);
    peers.store(nodes[8], key, "fourth");
    world.heal();
    peers.settle();
    peers.expect_value(key, "fourth", "it was stored last (7h.9)");
  });
}

}  // namespace
}  // namespace octet::kademlia::trial
