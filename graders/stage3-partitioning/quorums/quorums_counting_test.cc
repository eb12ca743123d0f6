#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/world/about.h"
#include "graders/stage3-partitioning/quorums/store_cluster.h"

/// Tests that only durable replicas on distinct nodes count toward R and W (3e.1).
namespace octet::store::grader {
namespace {

/// Overwrites and deletes keys, crashing all nodes right after Stored. Slow disks ensure that a
/// prematurely acknowledged write is lost.
void write_and_crash(World& world, StoreCluster& store, NodeId node) {
  for (const NodeId owner : store.owners("k")) world.slow_disk(owner, 150ms);
  for (const char* value : {"a", "b"}) {
    store.replace(node, "k", value);
    lose_power(world, store.nodes());
  }

  store.replace(node, "gone", "a");
  store.replace(node, "gone", std::nullopt);
  lose_power(world, store.nodes());
}

GRADED_TEST(
    Quorums, StoredIsOnDisk, 3,
    "a Stored write is on the disks of W replicas, so it survives an immediate crash of all nodes" +
        cite("3e.1")) {
  simulate({.runs = 2}, [](World& world) {
    StoreCluster store(world, {.nodes = 4, .members = 3, .reads = 1, .writes = 3});
    write_and_crash(world, store, store.others("k").front());

    for (const NodeId owner : store.owners("k")) {
      world.partition({{owner}});
      EXPECT_EQ(store.read(owner, "k").values, Values{"b"})
          << "a Stored write must be on the disks of W replicas" << cite("3e.1")
          << store.about_last_response();
      EXPECT_EQ(store.read(owner, "gone").values, Values())
          << "a Stored deletion must be on the disks of W replicas" << cite("3e.1")
          << store.about_last_response();
      world.heal();
    }
  });

  // With W = 2, both of the replicas that could respond must have the write.
  simulate({.runs = 2}, [](World& world) {
    StoreCluster store(world, {.nodes = 3});
    const std::vector<NodeId> owners = store.owners("k");
    for (const char* key : {"k", "gone"}) store.write(owners[0], key, "in all copies");
    world.run_for(50ms);
    world.partition({{owners[0], owners[1]}});

    write_and_crash(world, store, owners[0]);

    for (const std::size_t one : {0U, 1U}) {
      world.heal();
      world.partition({{owners[one], owners[2]}});
      EXPECT_EQ(store.read(owners[2], "k").values, Values{"b"})
          << "a Stored write must be on the disks of W replicas" << cite("3e.1")
          << store.about_last_response();
      EXPECT_EQ(store.read(owners[2], "gone").values, Values())
          << "a Stored deletion must be on the disks of W replicas" << cite("3e.1")
          << store.about_last_response();
    }
  });
}

/// Checks that a write and a read at this node succeed exactly when `reaches_enough` is true.
void write_and_read(StoreCluster& store, NodeId node, bool reaches_enough) {
  if (reaches_enough) {
    store.write(node, "k", fmt::format("value {}", store.requests()));
    store.read(node, "k");
    return;
  }

  const std::size_t put = store.put(node, "k", fmt::format("in vain {}", store.requests()));
  for (const std::size_t request : {put, store.get(node, "k")}) store.expect_failure(request);
}

GRADED_TEST(Quorums, DuplicateRepliesCountOnce, 2,
            "duplicate responses from one replica count only once toward a quorum" + cite("3e.1")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 5, .members = 3});
    const NodeId outside = store.others("k").front();
    const NodeId owner = store.owners("k").front();

    world.duplicate(every_message, 30ms);
    world.partition({{outside, owner}});
    write_and_read(store, outside, /*reaches_enough=*/false);
    write_and_read(store, owner, /*reaches_enough=*/false);

    world.heal();
    write_and_read(store, outside, /*reaches_enough=*/true);
  });
}

GRADED_TEST(Quorums, EachNodeCountsOnce, 1,
            "two replicas on the same node count as one toward a quorum" + cite("3e.1")) {
  for (const std::size_t nodes : {1U, 2U}) {
    for (const std::size_t quorum : {1U, 2U, 3U}) {
      simulate({}, [=](World& world) {
        StoreCluster store(world, {.nodes = nodes, .reads = quorum, .writes = quorum});
        for (const NodeId node : store.nodes()) write_and_read(store, node, quorum <= nodes);
      });
    }
  }
}

/// Returns how many of these nodes hold `value` for key "k", in a slot or as a hint.
std::size_t holders(const StoreCluster& store, const std::vector<NodeId>& nodes,
                    const std::string& value) {
  const auto holds = [&](const std::map<Slot, View::Keys>& slots) {
    return std::ranges::any_of(slots, [&](const auto& slot) {
      const auto place = slot.second.find("k");
      return place != slot.second.end() && std::ranges::contains(place->second, value);
    });
  };

  return static_cast<std::size_t>(std::ranges::count_if(nodes, [&](NodeId node) {
    const View view = store.view(node);
    return holds(view.slots) || holds(view.hints);
  }));
}

struct SloppyCase {
  std::size_t quorum;
  std::size_t owners;  // reachable owners
  std::size_t others;  // reachable non-owners
};

GRADED_TEST(Quorums, SloppyQuorumsUseFallbacks, 3,
            "in a sloppy quorum, other nodes stand in for unreachable owners; each counts once and "
            "keeps its hint on disk" +
                cite("3e.7")) {
  const std::vector<SloppyCase> cases = {
      {.quorum = 2, .owners = 1, .others = 1}, {.quorum = 2, .owners = 0, .others = 2},
      {.quorum = 2, .owners = 0, .others = 1}, {.quorum = 2, .owners = 1, .others = 0},
      {.quorum = 1, .owners = 0, .others = 1}, {.quorum = 3, .owners = 1, .others = 2},
      {.quorum = 3, .owners = 1, .others = 1}, {.quorum = 3, .owners = 2, .others = 1},
      {.quorum = 3, .owners = 0, .others = 3},
  };
  for (const SloppyCase& test_case : cases) {
    simulate({.runs = 2}, [&](World& world) {
      StoreCluster store(world, {.nodes = 6,
                                 .partitions = 6,
                                 .reads = test_case.quorum,
                                 .writes = test_case.quorum,
                                 .sloppy = true});
      std::vector<NodeId> reached = first_of(store.owners("k"), test_case.owners);
      const std::vector<NodeId> others = first_of(store.others("k"), test_case.others);
      reached.insert(reached.end(), others.begin(), others.end());

      world.partition({reached});
      if (reached.size() >= test_case.quorum) store.read(reached.front(), "k");
      for (const NodeId node : {reached.front(), reached.back()}) {
        write_and_read(store, node, reached.size() >= test_case.quorum);
      }

      if (reached.size() < test_case.quorum) return;

      for (const NodeId node : reached) world.slow_disk(node, 50ms);
      store.write(reached.front(), "k", "the last");
      lose_power(world, reached);
      EXPECT_GE(holders(store, reached, "the last"), test_case.quorum)
          << quote("the last") << " was Stored, but too few nodes hold it after a power failure"
          << cite("3e.7") << grading::about(reached);
    });
  }
}

/// Taking over a slot of another partition adds the node to the map, making it eligible as a
/// fallback.
GRADED_TEST(Quorums, NewNodesBecomeFallbacks, 1,
            "a node that joins the map can serve as a fallback" + cite("3e.7", "3e.8")) {
  simulate({}, [](World& world) {
    StoreCluster store(world,
                       {.nodes = 4, .members = 3, .partitions = 2, .writes = 3, .sloppy = true});
    // Each of the two partitions has three slots, so this one belongs to the other partition.
    const Slot other{(slots::number(slots_of(store.map(), "k").front()) + 3) % 6};
    store.announce(changed(store.map(), {{other, store.nodes().back()}}), store.nodes());
    world.run_for(store.move_bound());

    world.isolate(store.owners("k").back());
    store.write(store.owners("k").front(), "k", "a");
  });
}

/// With all owners unreachable, two fallbacks accept writes separately and then serve reads
/// together.
/// Two coordinators write concurrently, and reach only the same fallbacks.
void write_siblings_to_fallbacks(World& world) {
  StoreCluster store(world, {.nodes = 5, .partitions = 5, .sloppy = true});
  const std::vector<NodeId> two = store.others("k");
  world.partition({two});
  store.write(two[0], "k", "a");
  store.write(two[1], "k", "b");

  EXPECT_EQ(store.read(two[0], "k").values, (Values{"a", "b"}))
      << "a fallback must keep both of two concurrent writes" << cite("3e.7")
      << store.about_last_response();
}

GRADED_TEST(Quorums, ReadsMergeHints, 1,
            "a read merges the hints of several fallbacks, including deletions" + cite("3e.7")) {
  simulate({}, write_siblings_to_fallbacks);
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 5, .partitions = 5, .writes = 1, .sloppy = true});
    const std::vector<NodeId> two = store.others("k");

    world.partition({});
    store.write(two[0], "k", "a");
    store.write(two[1], "k", "b");

    world.heal();
    world.partition({two});
    const GetResult both = store.read(two[0], "k");
    EXPECT_EQ(both.values, (Values{"a", "b"})) << "a read must merge the hints of both fallbacks"
                                               << cite("3e.7") << store.about_last_response();

    world.partition({});
    store.remove(two[0], "k", both.context);

    world.heal();
    world.partition({two});
    EXPECT_EQ(store.read(two[1], "k").values, Values())
        << "the read must return no value, since the deletion was Stored at one of the two "
           "fallbacks"
        << cite("3e.7") << store.about_last_response();
  });
}

}  // namespace
}  // namespace octet::store::grader
