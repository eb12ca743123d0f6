// Part 7d: replicating a set by sending deltas. We start with a reliable network, then add loss,
// delays and size limits, and finally crashes (deltas_with_restarts_test.cc). The invariant checks
// are in deltas_cluster.h.

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/deltas/deltas_cluster.h"
#include "runtime/describe.h"

namespace octet::deltas::grader {
namespace {

using grading::simulate_untraced;

GRADED_TEST(Deltas, TwoNeighbors, 1,
            "a node shows its own updates immediately, and its neighbor shows them soon after" +
                cite("7d.1", "7d.2")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, /*size=*/2, line(2));
    const std::string element = cluster.add(cluster[0]);
    cluster.add(cluster[1], "");
    cluster.expect_convergence();

    for (const NodeId id : {cluster[1], cluster[0]}) {
      for (int i = 0; i < 2; ++i) cluster.remove(id, element);  // the second removal is a no-op
      cluster.expect_convergence();

      for (int i = 0; i < 2; ++i) cluster.add(id, element);
      cluster.expect_convergence();
      world.run_for(1s);  // let the second addition arrive, or it would beat the next removal
    }
  });
}

GRADED_TEST(Deltas, TransitivePropagation, 1,
            "updates reach distant nodes through the nodes in between" + cite("7d.2")) {
  for (const Links& links : {line(5), ring(5)}) {
    simulate({.options = limited}, [&](World& world) {
      Cluster cluster(world, /*size=*/5, links);
      for (const NodeId id : cluster.ids()) cluster.add(id);
      cluster.expect_convergence();

      cluster.remove(cluster[4], cluster.add(cluster[4]));
      cluster.remove(cluster[4], "element 1");
      cluster.expect_convergence();

      for (const NodeId id : {cluster[0], cluster[3]}) cluster.add(id, "twice");
      world.run_for(3s);
      cluster.remove(cluster[1], "twice");  // this node has seen both additions
      cluster.expect_convergence();
    });
  }

  for (const Duration interval : {7ms, 3000ms}) {  // scales the time limit of 7d.2
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, /*size=*/12, line(12), interval);
      for (const NodeId end : {cluster[0], cluster[11]}) cluster.add(end);
      cluster.expect_convergence();
    });
  }
}

GRADED_TEST(Deltas, LostMessages, 1,
            "a neighbor receives the contents of lost messages no later than subsequent updates" +
                cite("7d.2", "7d.4")) {
  for (const Duration silence : {50ms, 120ms, 350ms, 1'000ms}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, /*size=*/2, line(2));
      const std::string old = cluster.add(cluster[0]);
      cluster.expect_convergence();

      world.cut_one_way(cluster[0], cluster[1]);
      for (int i = 0; i < 3; ++i) {
        cluster.add(cluster[0]);
        world.run_for(silence / 3);
      }
      cluster.remove(cluster[0], old);
      world.run_for(silence);
      world.heal();

      cluster.add(cluster[0]);
      cluster.expect_convergence();
    });
  }
}

GRADED_TEST(Deltas, StaleMessages, 1,
            "duplicates of old messages neither restore nor remove elements" + cite("7d.3")) {
  for (const Duration later : {0ms, 150ms, 3'000ms}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, /*size=*/3, mesh(3));
      world.duplicate([](const sim::Envelope&) { return true; }, later);
      const std::string element = cluster.add(cluster[0]);
      const std::string again = cluster.add(cluster[0]);
      cluster.expect_convergence();

      for (const std::string& old : {element, again}) cluster.remove(cluster[1], old);
      cluster.expect_convergence();

      cluster.add(cluster[2], again);
      world.run_for(2 * later + 1s);
      cluster.expect_convergence();
    });
  }
}

GRADED_TEST(Deltas, PartitionedNeighbor, 1,
            "a node that was isolated receives all the updates that it has missed" + cite("7d.2")) {
  struct Outage {
    int updates;
    Duration length;
  };
  for (const Outage outage :
       {Outage{.updates = 1, .length = 1s}, Outage{.updates = 30, .length = 307s},
        Outage{.updates = 1'500, .length = 1s}}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, /*size=*/3, mesh(3));
      const std::string old = cluster.add(cluster[0]);
      cluster.expect_convergence();

      world.isolate(cluster[2]);
      cluster.remove(cluster[0], old);
      for (int i = 0; i < outage.updates; ++i) {
        cluster.update(cluster[0], /*choice=*/i % 2 == 0 ? 1 : 0);  // adds and removes in turn
      }
      cluster.expect_convergence({cluster[0], cluster[1]});

      cluster.add(cluster[2]);
      world.run_for(outage.length);
      world.heal();
      cluster.expect_convergence();
    });
  }
}

GRADED_TEST(Deltas, HoursOfSilence, 1,
            "two nodes converge promptly even after a partition of several hours" + cite("7d.2")) {
  simulate_untraced({.max_events = 2'000'000}, [](World& world) {
    Cluster cluster(world, /*size=*/2, line(2), /*interval=*/2s);
    cluster.add(cluster[0]);
    cluster.expect_convergence();

    world.isolate(cluster[1]);
    for (const NodeId id : cluster.ids()) cluster.add(id);
    world.run_for(3h);
    world.heal();
    cluster.expect_convergence();
  });
}

/// Sizes of the messages sent on each directed link.
using Traffic = std::map<std::pair<NodeId, NodeId>, std::vector<std::size_t>>;

/// Makes one update per interval, rotating over the first `up` nodes, and checks the bandwidth
/// used.
void expect_small_messages(World& world, Cluster& cluster, std::size_t up, std::size_t updates) {
  Traffic traffic;
  const sim::Observation observation = world.observe([&](const sim::SentMessage& message) {
    if (world.is_up(message.to)) {
      traffic[{message.from, message.to}].push_back(message.bytes.size());
    }
  });

  for (std::size_t i = 0; i < updates; ++i) {
    cluster.update(cluster[i % up], i);
    world.run_for(default_interval);
  }
  const auto first = cluster.ids().begin();
  const std::vector<NodeId> live_nodes(first, first + static_cast<int>(up));
  cluster.expect_convergence(live_nodes);

  constexpr std::size_t max_bytes_per_interval = 1'000;  // 7d.5
  for (const auto& [link, sizes] : traffic) {
    // Exclude the largest message, since sending the full state occasionally is allowed.
    const std::size_t bytes = std::reduce(sizes.begin(), sizes.end()) - std::ranges::max(sizes);
    if (bytes <= max_bytes_per_interval * updates) continue;
    grading::fail(describe("{} must send {} at most 1,000 bytes per interval when there is one "
                           "update per interval, but it sends {} on average",
                           name(link.first), name(link.second), bytes / updates) +
                  cite("7d.5"));
  }
}

GRADED_TEST(Deltas, SmallMessages, 14,
            "a small update to a large set takes few bytes, even while a node is down and after it "
            "restarts" +
                cite("7d.5")) {
  simulate_untraced(limited, [](World& world) {
    Cluster cluster(world, /*size=*/3, mesh(3));
    for (int i = 0; i < 1'000; ++i) cluster.add(cluster[0], fmt::format("a long element {:05}", i));
    cluster.expect_convergence();

    // 1. All nodes are up.
    world.run_for(1s);
    expect_small_messages(world, cluster, /*up=*/3, /*updates=*/30);

    // 2. One node is down, and the others hold changes that it hasn't acknowledged.
    world.run_for(1s);
    world.crash(cluster[2]);
    for (int i = 0; i < 50; ++i) cluster.add(cluster[0], fmt::format("what it misses {:05}", i));
    world.run_for(2s);
    expect_small_messages(world, cluster, /*up=*/2, /*updates=*/20);

    // 3. That node is back and has caught up.
    world.restart(cluster[2]);
    cluster.expect_convergence();
    world.run_for(2s);
    expect_small_messages(world, cluster, /*up=*/3, /*updates=*/20);
  });
}

GRADED_TEST(Deltas, SmallMessagesDuringALongOutage, 8,
            "messages stay small even when a crashed node has missed over a thousand changes" +
                cite("7d.5")) {
  simulate_untraced(limited, [](World& world) {
    Cluster cluster(world, /*size=*/3, mesh(3));
    world.crash(cluster[2]);

    for (int i = 0; i < 600; ++i) cluster.remove(cluster[0], cluster.add(cluster[0]));
    for (int i = 0; i < 50; ++i) cluster.add(cluster[0], fmt::format("what it misses {:05}", i));

    world.run_for(2s);
    expect_small_messages(world, cluster, /*up=*/2, /*updates=*/20);
  });
}

}  // namespace
}  // namespace octet::deltas::grader
