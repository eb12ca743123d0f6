#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/further_seeds.h"
#include "graders/harness/world/about.h"
#include "graders/stage3-partitioning/quorums/store_load.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

/// Tests the store while slots move between nodes.
namespace octet::store::grader {
namespace {

/// Runs until these nodes serve no slots, failing the test after 100 retry intervals.
void wait_until_empty(const StoreCluster& store, const std::vector<NodeId>& nodes) {
  const auto serves = [&](NodeId node) { return !store.view(node).slots.empty(); };
  const Duration bound = store.move_bound();
  if (store.world().run_until([&] { return std::ranges::none_of(nodes, serves); }, bound)) return;
  const NodeId left = *std::ranges::find_if(nodes, serves);

  fail(
      describe(
          "node {} has left the map and must give its slots away, but it still serves one after {}",
          left, codec::duration_text(bound)) +
      grading::about_field(left, "epoch") + grading::about_field(left, "slots") + cite("3e.8"));
}

GRADED_TEST(
    SlotsMove, ValuesStayReadable, 3,
    "Stored values stay readable while their slots move, even through a node with an outdated map" +
        cite("3e.3", "3e.8")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 7, .members = 3, .partitions = 4});
    Values keys;
    for (int i = 0; i < 12; ++i) keys.push_back(fmt::format("key {}", i));
    for (const std::string& key : keys) store.write(store.nodes().back(), key, "a");

    const std::vector<NodeId> leave = {store.nodes()[0], store.nodes()[1]};
    SlotMap map = next_map(store.map(), {store.nodes()[2], store.nodes()[3], store.nodes()[4]});
    map.epoch = Epoch{(std::uint64_t{1} << 32) + 1};  // epochs needn't be consecutive
    store.announce(map, leave);
    store.announce(map, {store.nodes()[2]});

    for (const std::string& key : keys) {
      const GetResult got = store.read(store.nodes()[5], key);
      store.write(store.nodes()[6], key, "b", got.context);
    }

    wait_until_empty(store, leave);
    store.announce(changed(store.map(), {}), leave);
    for (const NodeId node : leave) {
      EXPECT_TRUE(store.view(node).epoch == map.epoch)
          << "node " << mention(node) << " must show the epoch of its newest map, but shows "
          << static_cast<std::uint64_t>(store.view(node).epoch) << cite("3e.8")
          << grading::about_field(node, "epoch");
    }

    for (const NodeId node : leave) world.crash(node);
    for (const std::string& key : keys) {
      for (const NodeId node : {store.nodes()[3], store.nodes()[5], store.nodes()[6]}) {
        EXPECT_EQ(store.read(node, key).values, Values{"b"})
            << "a read must return the last Stored value, and none that it replaced" << cite("3e.3")
            << store.about_last_response();
      }
    }
  });
}

/// Writes "old" to all replicas and moves one slot, dropping the new owner's acknowledgment of the
/// transfer.
struct UnconfirmedMove {
  UnconfirmedMove(World& in, bool writer_knows) : world(in) {
    store.write(writer, "k", "old");
    world.run_for(store.request_bound());

    const SlotMap map = changed(store.map(), {{slots_of(store.map(), "k").at(2), new_owner}});
    store.announce(map, {owners[2], new_owner});
    if (writer_knows) store.announce(map, {writer});

    constexpr int max_transfer_intervals = 40;  // the time that 3b.7 allows for a move
    world.run_until([&] { return !store.view(new_owner).slots.empty(); },
                    max_transfer_intervals * store.config().retry_interval);
    world.isolate(owners[1]);
    world.cut_one_way(new_owner, owners[2]);
  }

  World& world;
  StoreCluster store{world, {.nodes = 6, .members = 3, .repair_interval = 1h}};
  std::vector<NodeId> owners = store.owners("k");
  NodeId new_owner = store.others("k").at(0);
  NodeId writer = store.others("k").at(1);
  NodeId reader = store.others("k").at(2);
};

/// After the new owner accepts a write, an old owner that still served reads could form a stale
/// quorum with the replica that missed the write.
GRADED_TEST(SlotsMove, TheOldOwnerRejectsReads, 1,
            "a node does not respond to reads for a slot that it has promised to another node" +
                cite("3e.8")) {
  simulate({}, [](World& world) {
    UnconfirmedMove moved(world, /*writer_knows=*/true);
    auto& [_, store, owners, new_owner, writer, reader] = moved;

    const std::string context = store.read(writer, "k").context;
    store.write(writer, "k", "new", context);

    world.heal();
    world.isolate(owners[0]);
    world.cut_one_way(new_owner, owners[2]);
    EXPECT_EQ(store.read(reader, "k").values, Values{"new"})
        << "an old owner must not serve reads of a slot that it has promised to another node"
        << cite("3e.8") << store.about_last_response();
  });
}

/// The writer reaches one replica and the old owner, which would complete the quorum if it accepted
/// the write.
GRADED_TEST(SlotsMove, TheOldOwnerRejectsWrites, 1,
            "a node does not store writes for a slot that it has promised to another node" +
                cite("3e.1", "3e.8")) {
  simulate({}, [](World& world) {
    UnconfirmedMove moved(world, /*writer_knows=*/false);
    world.isolate(moved.new_owner);
    moved.store.expect_failure(moved.store.put(moved.writer, "k", "in vain"));
  });
}

/// Delays the old owner's response while the slot moves, so that both owners acknowledge the same
/// write.
GRADED_TEST(SlotsMove, BothOwnersCountOnce, 1,
            "the old and the new owner of a slot count as one replica" + cite("3e.1", "3e.8")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 5, .members = 3, .repair_interval = 1h});
    const std::vector<NodeId> owners = store.owners("k");
    const NodeId new_owner = store.others("k").at(0);
    const NodeId writer = store.others("k").at(1);

    world.isolate(owners[1]);
    world.isolate(owners[2]);
    world.delay(sent_from_to(owners[0], writer), store.config().request_timeout / 2);
    const std::size_t put = store.put(writer, "k", "a");
    world.run_for(store.config().retry_interval / 2);

    const SlotMap map = changed(store.map(), {{slots_of(store.map(), "k").at(0), new_owner}});
    store.announce(map, {owners[0], new_owner, writer});
    store.expect_failure(put);
  });
}

/// Moves a slot containing a tombstone, and then reads it together with a replica that missed the
/// deletion.
GRADED_TEST(SlotsMove, DeletionsMoveWithTheSlot, 1,
            "a deleted key stays deleted when its slot moves" + cite("3e.3", "3e.8")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 4, .members = 3, .repair_interval = 1h});
    const std::vector<NodeId> owners = store.owners("k");
    const NodeId new_owner = store.others("k").front();

    store.write(owners[0], "k", "old");
    world.run_for(store.request_bound());
    world.isolate(owners[2]);
    store.replace(owners[0], "k", std::nullopt);
    world.run_for(store.request_bound());

    const SlotMap map = changed(store.map(), {{slots_of(store.map(), "k").at(1), new_owner}});
    store.announce(map, {owners[1], new_owner});
    wait_until_empty(store, {owners[1]});

    world.heal();
    world.isolate(owners[0]);
    EXPECT_EQ(store.read(new_owner, "k").values, Values())
        << "a deletion must move with its slot" << cite("3e.3", "3e.8")
        << store.about_last_response();
  });
}

/// With no client requests, the new owner can learn the map only from the old owner.
GRADED_TEST(SlotsMove, TheNewOwnerLearnsTheMap, 1,
            "a slot stays with its new owner even if only the old owner was given the map" +
                cite("3e.8")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 4, .members = 3, .repair_interval = 1h});
    const NodeId old = store.owners("k").front();
    const Slot slot = slots_of(store.map(), "k").front();

    store.announce(changed(store.map(), {{slot, store.others("k").front()}}), {old});
    wait_until_empty(store, {old});

    EXPECT_FALSE(
        world.run_until([&] { return !store.view(old).slots.empty(); }, store.request_bound()))
        << "node " << mention(old) << " has given its only slot away, but serves a slot again"
        << cite("3e.8") << grading::about_field(old, "slots")
        << grading::about_field(store.others("k").front(), "epoch");
  });
}

GRADED_TEST(SlotsMove, RandomFaults, 3,
            "reads return every Stored value that has not been replaced while nodes join, leave "
            "and crash, and departed nodes hold nothing" +
                cite("3e.3", "3e.8")) {
  grading::require_further_seeds(2);
  grading::expect_marks({"a node is down when slots move", "a read shows siblings"});
  simulate({.runs = 55},
           [](World& world) { request_with_faults(world, /*sloppy=*/false, /*moves=*/true); });
}

}  // namespace
}  // namespace octet::store::grader
