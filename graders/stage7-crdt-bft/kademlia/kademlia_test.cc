// Part 7h: a distributed hash table in which no node knows the full membership. Start with the
// lookup tests in this file, followed by kademlia_buckets_test.cc (routing tables) and
// kademlia_values_test.cc (storage).

#include <algorithm>
#include <limits>

#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/stage7-crdt-bft/kademlia/peers.h"
#include "runtime/describe.h"

namespace octet::kademlia::grader {
namespace {

/// Returns random keys and edge cases: both extremes, a node's id, an adjacent key and a duplicate.
std::vector<Key> sample_keys(const World& world, const Peers& peers) {
  const NodeId node = peers.up().front();
  std::vector<Key> keys = random_keys(world, /*count=*/2);
  keys.insert(keys.end(), {0, ~0U, node, node.value ^ 1, ~0U});
  return keys;
}

GRADED_TEST(Kademlia, FewNodes, 1,
            "each node in a small network finds all the others, closest first" +
                cite("7h.1", "7h.2")) {
  for (const std::size_t size : {1U, 2U, 3U, 5U, 10U}) {
    simulate({}, [=](World& world) {
      Peers peers(world);
      const std::vector<NodeId> ids = random_ids(world, size + 1);
      peers.join({ids.begin(), ids.end() - 1});
      peers.expect_closest(sample_keys(world, peers));

      // Add one more node, whose seeds are unreachable at first.
      peers.add(ids.back());
      world.isolate(ids.back());
      world.run_for(40s);
      world.heal();
      world.run_for(10s);
      peers.expect_closest(sample_keys(world, peers));
    });
  }
}

GRADED_TEST(Kademlia, LookupsFindTheClosest, 2,
            "once the membership is stable, every lookup finds the k closest nodes" +
                cite("7h.4")) {
  simulate({.runs = 5}, [](World& world) {
    Peers peers(world, {.k = 2});
    peers.join(random_ids(world, /*count=*/12));
    peers.settle();
    peers.expect_closest(sample_keys(world, peers));
  });

  simulate({}, [](World& world) {
    Peers peers(world, {.k = 3});
    // We use the two extreme ids, plus neighbors that differ from them in one bit.
    std::vector<NodeId> ids = {0, ~0U};
    for (int bit = 0; bit < 32; bit += 4) ids.insert(ids.end(), {1U << bit, ~(1U << bit)});
    peers.join(ids);
    peers.settle();
    peers.expect_closest(sample_keys(world, peers));
  });
}

/// Checks the message cost of a lookup, taking the minimum of five tries to exclude background
/// refreshes.
void expect_few_messages(World& world, Peers& peers, NodeId at) {
  std::size_t sent = 0;
  const sim::Observation observation = world.observe([&](const sim::SentMessage&) { ++sent; });

  std::size_t min_sent = std::numeric_limits<std::size_t>::max();
  for (const Key key : random_keys(world, /*count=*/5)) {
    sent = 0;
    peers.run({{at, Find{.key = key}}});
    min_sent = std::min(min_sent, sent);
    world.run_for(1min);
  }

  constexpr std::size_t max_messages = 60;  // 7h.4
  if (min_sent <= max_messages) return;
  grading::fail(describe("a lookup must take at most 60 messages, but the cheapest of five lookups "
                         "by node {} took {}",
                         at, min_sent) +
                cite("7h.4"));
}

GRADED_TEST(Kademlia, FewMessages, 1,
            "in a network of 100 nodes, lookups are correct and take at most 60 messages" +
                cite("7h.4")) {
  grading::simulate_untraced({}, [](World& world) {
    Peers peers(world, {.k = 4});
    peers.join(random_ids(world, /*count=*/100));
    peers.settle();
    expect_few_messages(world, peers, peers.up().front());
    expect_few_messages(world, peers, peers.up().back());
    peers.expect_closest(sample_keys(world, peers));
  });
}

/// Issues all three calls concurrently and waits for them to complete.
std::vector<Output> find_store_and_get(Peers& peers, NodeId at, Key key) {
  return peers.run(
      {{at, Find{.key = key}}, {at, Store{.key = key, .value = "a value"}}, {at, Get{.key = key}}});
}

void expect_only_live_nodes(World& world, Peers& peers, Key key) {
  for (const NodeId at : peers.up()) {
    const std::vector<Output> results = find_store_and_get(peers, at, key);
    for (const NodeId node : std::get<Found>(results.front()).nodes) {
      if (world.is_up(node)) continue;
      grading::fail(
          describe("a lookup by node {} returns node {}, which crashed before the lookup began", at,
                   node) +
          cite("7h.5"));
    }
  }
}

GRADED_TEST(
    Kademlia, HalfOfTheNodesCrash, 1,
    "lookups end in time and return no dead nodes, even if half of the nodes crash at once" +
        cite("7h.2", "7h.5")) {
  simulate({.runs = 3}, [](World& world) {
    Peers peers(world, {.k = 4});
    std::vector<NodeId> ids = random_ids(world, /*count=*/31);
    const NodeId late = ids.back();
    ids.pop_back();
    peers.join(ids);
    peers.settle();

    for (std::size_t i = ids.size() / 2; i < ids.size(); ++i) world.crash(ids[i]);
    for (const Key key : random_keys(world, /*count=*/3)) expect_only_live_nodes(world, peers, key);

    peers.add(late, {late, ids[20], ids[0], ids[21]});  // only ids[0] is a usable seed
    peers.settle();
    peers.expect_closest(random_keys(world, /*count=*/3));
  });
}

GRADED_TEST(Kademlia, RepliesNameDeadNodes, 1,
            "a lookup ends in time even if every reply names the same dead nodes" + cite("7h.5")) {
  grading::simulate_untraced({}, [](World& world) {
    Peers peers(world);
    const Key key = random_keys(world, /*count=*/1).front();
    constexpr std::size_t size = 22;
    peers.join(random_ids(world, size));

    for (const NodeId id : peers.by_distance(key)) {
      if (peers.up().size() > size / 2) world.crash(id);  // the closer half
    }
    expect_only_live_nodes(world, peers, key);
  });
}

/// Two of the closest nodes reply one more time, and then crash.
GRADED_TEST(Kademlia, ACrashDuringAStore, 1,
            "a Store ends even if nodes crash before they acknowledge their copies" +
                cite("7h.5")) {
  simulate({}, [](World& world) {
    Peers peers(world, {.k = 3, .reply_timeout = 100ms});
    peers.join(random_ids(world, /*count=*/8));
    const Key key = random_keys(world, /*count=*/1).front();
    const std::vector<NodeId> nodes = peers.by_distance(key);

    constexpr std::size_t all_effects = 100;  // more than any one handler has
    world.crash_after_effects(nodes[0], all_effects);
    world.crash_after_effects(nodes[2], all_effects);
    peers.store(nodes.back(), key, "a value");
  });
}

GRADED_TEST(
    Kademlia, RandomFaults, 1,
    "after crashes, pauses and broken links, lookups are correct again and no value is lost" +
        cite("7h.4", "7h.5", "7h.6")) {
  const sim::WorldOptions options = {.network = {.duplication = 5_percent},
                                     .max_events = 1'000'000};
  simulate({.options = options, .runs = 6}, [](World& world) {
    Random random(world.seed(), "setup");
    Peers peers(world, {.k = 4,
                        .alpha = 1 + random.below(3),
                        .reply_timeout = 500ms,
                        .refresh_interval = 20s,
                        .expiry = 2000h});  // must outlast the nemesis's silences

    const std::vector<NodeId> ids = random_ids(world, 10 + random.below(3));
    peers.join(ids);
    peers.settle();
    const std::vector<Key> keys = random_keys(world, /*count=*/3);
    for (const Key key : keys) peers.store(ids.front(), key, "value of " + format_ids({key}));

    // Limit faults to three nodes, because no rule requires a split network to reunite.
    const std::vector<NodeId> faulty(ids.end() - 3, ids.end());
    const auto call = [&](NodeId near, Random& draws) {
      if (grading::one_in(draws, 4)) find_store_and_get(peers, ids[draws.below(3)], near);
    };
    grading::run_nemesis(world, {.nodes = faulty, .timeout = 2s, .turns = 20, .workload = {call}});

    peers.settle();
    peers.expect_closest(keys);
    for (const Key key : keys) {
      peers.expect_value(key, "value of " + format_ids({key}),
                         "at most 3 of the 4 nodes that had it have crashed" + cite("7h.6"));
    }
  });
}

GRADED_TEST(Kademlia, CallsEndDespiteMessageLoss, 1,
            "every call ends even if messages are lost, delayed and duplicated" + cite("7h.5")) {
  const sim::NetworkOptions lossy = {
      .loss = 10_percent, .duplication = 10_percent, .long_delay = 5_percent, .max_delay = 3s};
  simulate({.options = {.network = lossy, .max_events = 1'000'000}}, [](World& world) {
    Peers peers(world, {.k = 3});
    peers.join(random_ids(world, /*count=*/8));
    for (const Key key : random_keys(world, /*count=*/4)) {
      for (const NodeId at : peers.up()) find_store_and_get(peers, at, key);
    }
  });
}

}  // namespace
}  // namespace octet::kademlia::grader
