#include <fmt/format.h>

#include <algorithm>

#include "graders/stage3-partitioning/repair/away.h"
#include "runtime/describe.h"

/// Tests how hints interact with moving slots, newer writes and strict quorums.
namespace octet::store::grader {
namespace {

NodeId holder_of_the_hint(const OwnerAway& store) {
  const std::vector<NodeId> hinted = hint_holders(store, store.slot, "");
  if (hinted.empty())
    fail("some node must hold a hint while the slot's owner is unreachable, but no view shows one" +
         cite("3f.2"));
  return hinted.front();
}

/// Creates a hint and then reassigns its slot, either to the fallback itself or to another
/// non-owner.
void reassign_the_slot(World& world, bool to_the_fallback) {
  OwnerAway store(world, write_all(/*replicas=*/3, /*nodes=*/5));
  store.miss_write("hinted");
  const NodeId fallback = holder_of_the_hint(store);
  std::vector<NodeId> others = store.non_owners;
  std::ranges::stable_partition(others,
                                [&](NodeId node) { return (node == fallback) == to_the_fallback; });
  const NodeId new_owner = others.front();
  const SlotMap map = changed(store.map(), {{store.slot, new_owner}});

  const std::vector<NodeId> here = {store.away, others[0], others[1]};
  const std::vector<NodeId> there = {store.writer, store.replicas[1]};

  // Keep the up-to-date replicas away, so that the value can arrive only via the hint.
  const auto keep_apart = [&] {
    cut(world, there, here);
    if (!to_the_fallback) cut(world, {store.away}, {fallback});
  };

  world.heal();
  keep_apart();
  cut(world, {store.away}, {new_owner});  // stall the move for three intervals
  store.announce(map, here);

  world.run_for(3 * store.config().repair_interval);
  world.heal();
  keep_apart();
  wait_until_held(store, new_owner, "", {"hinted"},
                  fmt::format("this node now owns slot {}, for which a fallback holds a hint",
                              slots::number(store.slot)) +
                      cite("3f.2"));
  store.drain_hints();
}

GRADED_TEST(Hints, FollowTheSlot, 2,
            "a hint goes to the current owner of its slot, even if that is the fallback itself" +
                cite("3f.2")) {
  for (const bool to_the_fallback : {false, true}) {
    simulate({}, reassign_the_slot, to_the_fallback);
  }
}

/// The slot has moved, but the acknowledgment of the transfer is lost. A fallback with the old map
/// reaches the old owner three repair intervals before it can reach the new one.
GRADED_TEST(Hints, TheOldOwnerRejectsThem, 1,
            "a node does not acknowledge hints for a slot that it has given away" + cite("3f.2")) {
  simulate({}, [](World& world) {
    OwnerAway store(world, write_all(/*replicas=*/3, /*nodes=*/5));
    const NodeId old = store.replicas[2];
    store.miss_write("hinted");
    const NodeId fallback = holder_of_the_hint(store);
    const NodeId new_owner = store.non_owners[store.non_owners[0] == fallback ? 1 : 0];

    world.heal();
    cut(world, {store.writer, store.replicas[1], fallback}, {old, new_owner});
    const SlotMap map = changed(store.map(), {{store.slot, new_owner}});
    store.announce(map, {old, new_owner});

    constexpr int max_transfer_intervals = 40;  // the time that 3b.7 allows for a move
    world.run_until([&] { return store.view(new_owner).slots.contains(store.slot); },
                    max_transfer_intervals * store.config().retry_interval);

    world.cut_one_way(new_owner, old);
    world.heal_one_way(fallback, old);
    world.heal_one_way(old, fallback);
    world.run_for(3 * store.config().repair_interval);
    world.heal_one_way(fallback, new_owner);
    world.heal_one_way(new_owner, fallback);
    world.heal_one_way(new_owner, old);

    wait_until_held(
        store, new_owner, "", {"hinted"},
        "it owns the slot, and the old owner must not acknowledge a hint" + cite("3f.2"));
    store.drain_hints();
  });
}

/// Removes the fallback from the map before the owner returns.
void let_the_fallback_leave(World& world, bool restarts) {
  OwnerAway store(world);
  store.miss_write("hinted");

  SlotMap map = changed(store.map(), {});
  std::ranges::replace(map.owners, store.fallback, store.writer);
  store.announce(map, store.nodes());
  world.run_for(store.move_bound());
  if (restarts) lose_power(world, {store.fallback});

  store.reconnect_owner();
  wait_until_held(store, store.away, "", {"hinted"},
                  "its fallback has left the map and must still hand off the hint" + cite("3f.2"));
  store.drain_hints();
}

GRADED_TEST(Hints, ADepartedFallbackHandsOff, 1,
            "a fallback still hands off its hints after it has left the map" + cite("3f.2")) {
  for (const bool restarts : {false, true}) simulate({}, let_the_fallback_leave, restarts);
}

GRADED_TEST(
    Hints, OldHintsChangeNothing, 2,
    "an old hint never overwrites a newer or concurrent value, or resurrects a deleted one" +
        cite("3f.1")) {
  simulate({}, [](World& world) {
    OwnerAway store(world);
    const NodeId owner = store.replicas[2];
    const std::string replaced = store.key("replaced");
    const std::string deleted = store.key("deleted");
    const std::string both = store.key("both");

    world.isolate(owner);
    for (const std::string& key : {replaced, deleted, both}) {
      store.write(store.writer, key, "hinted");
    }

    world.heal();
    cut(world, store.non_owners, {owner});
    wait_until_equal(store);

    store.replace(store.writer, replaced, "new");
    store.replace(store.writer, deleted, std::nullopt);
    store.write(owner, both, "mine");
    wait_until_equal(store);

    expect_to_stay(store, {owner}, replaced, {"new"});
    expect_to_stay(store, {owner}, deleted, {});
    store.drain_hints();
    wait_until_held(store, owner, both, {"hinted", "mine"},
                    "neither writer had seen the other value" + cite("3f.1"));
  });
}

GRADED_TEST(Hints, DoNotCountAsReplicas, 2,
            "hints never count toward a strict quorum" + cite("3f.2")) {
  for (const Level level : {Level::eventual, Level::causal}) {
    simulate({}, [=](World& world) { ask_one_replica(world, /*sloppy=*/false, level); });
  }
}

}  // namespace
}  // namespace octet::store::grader
