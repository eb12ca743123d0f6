#include "graders/stage3-partitioning/rebalancing/shard_cluster.h"

/// Tests crashes in the middle of moving a slot.
namespace octet::rebalancing::grader {
namespace {

/// Specifies a crash by the number of handlers completed since the move started, and of effects
/// completed in the next handler.
struct CrashPoint {
  std::uint64_t handler = 0;
  std::size_t effects = 0;
};

/// Moves slot 0 back and forth between two servers, using a different crash point and a fresh key
/// each time.
class SlotMover {
 public:
  explicit SlotMover(World& world)
      : world_(world),
        cluster_(world, {21, 4}, assigned_to({21}, /*slots=*/2)),
        map_(cluster_.initial_map()) {}

  NodeId from() const { return owner_of(map_, Slot{0}); }
  NodeId to() const { return from() == NodeId(21) ? 4 : 21; }

  /// Performs one move, during which `victim` crashes at `crash_point` and remains down for `down`.
  void move(NodeId victim, CrashPoint crash_point, Duration down) {
    const std::string key = key_in(map_, Slot{0}, ++moves_);
    cluster_.expect(1, Put{key, "a"}, Written{1});
    const std::size_t call = cluster_.call(1, Append{key, "b"});

    const SlotMap next = changed(map_, {{Slot{0}, to()}});
    crash_at(victim, crash_point, next);
    world_.crash(victim);
    world_.run_for(down);
    world_.restart(victim);
    cluster_.announce_where_missing(next);

    cluster_.wait_until_done(call);
    cluster_.wait_until_settled(next);
    map_ = next;
    cluster_.expect(2, Get{key}, Found{"ab", 2},
                    "an acknowledged write must survive a move" + cite("3b.1"));
  }

 private:
  /// Announces `next` and runs until the victim crashes. We give up quietly if it never reaches the
  /// crash point, since move() crashes it in any case.
  void crash_at(NodeId victim, CrashPoint crash_point, const SlotMap& next) {
    const std::uint64_t first = world_.handled(victim);
    if (crash_point.handler == 0) world_.crash_after_effects(victim, crash_point.effects);
    cluster_.announce(next);
    const auto comes = [&] { return world_.handled(victim) >= first + crash_point.handler; };
    if (crash_point.handler > 0 && world_.run_until(comes, 500ms)) {
      world_.crash_after_effects(victim, crash_point.effects);
    }
    world_.run_until([&] { return !world_.is_up(victim); }, 150ms);
  }

  World& world_;
  ShardCluster cluster_;
  SlotMap map_;
  int moves_ = 0;
};

/// Isolates server 21 before it learns that server 4 received the slot. The slot then passes
/// through `later_owners`, with each previous owner shutting down permanently.
void stop_the_new_owner(World& world, const std::vector<NodeId>& later_owners) {
  ShardCluster cluster(world, {21, 4, 9, 37}, assigned_to({21}, /*slots=*/1));
  const std::string key = key_in(cluster.initial_map(), Slot{0});
  cluster.written(1, Put{key, "a"});

  SlotMap map = reassigned(cluster.initial_map(), {4});
  cluster.announce(map);
  cluster.wait_until_serving(4);
  world.isolate(21);

  for (const NodeId next : later_owners) {
    const NodeId owner = owner_of(map, Slot{0});
    map = reassigned(map, {next});
    cluster.announce(map);
    // Solutions are allowed to hold the slot until server 21 has received the acknowledgment.
    if (!world.run_until([&] { return !cluster.holds(owner, Slot{0}); }, cluster.bound())) break;
    mark("a server passes a slot on and stops");
    world.crash(owner);
  }

  world.heal();
  cluster.wait_until_settled(map);
  cluster.expect_at(owner_of(map, Slot{0}), {901, 1}, Get{key}, Found{"a", 1},
                    "an acknowledged write must survive a move" + cite("3b.1"));
}

/// Server 21 restarts without having heard that the slot arrived, and with a later map that gives
/// the slot back to it. Only its promise tells it that its contents might be stale.
void restart_with_a_promise(World& world) {
  ShardCluster cluster(world, {21, 4}, assigned_to({21}, /*slots=*/1));
  const std::string key = key_in(cluster.initial_map(), Slot{0});
  cluster.written(1, Put{key, "a"});

  const SlotMap there = reassigned(cluster.initial_map(), {4});
  cluster.announce(there);
  cluster.wait_until_serving(4);
  world.cut_one_way(4, 21);
  cluster.written(1, Append{key, "b"});

  const SlotMap back = reassigned(there, {21});
  cluster.announce(back);
  world.run_for(100ms);
  world.crash(21);
  world.restart(21);

  // The history checks the result of this read.
  const std::size_t read = cluster.call(2, Get{key}, /*first_server=*/21);
  world.run_for(100ms);
  world.heal();
  cluster.announce_and_settle(back);
  cluster.wait_until_done(read);
}

GRADED_TEST(Shards, CrashesAtEveryStep, 4,
            "if either server crashes at any step of a move, the move still completes and no "
            "acknowledged write is lost" +
                cite("3b.1", "3b.4")) {
  const sim::WorldOptions options{.disk_latency = 5ms, .max_events = 100'000};
  simulate({.options = options}, [](World& world) {
    SlotMover slot(world);
    for (std::uint64_t handler = 0; handler < 6; ++handler) {
      for (std::size_t effects = 0; effects < 4; ++effects) {
        slot.move(slot.from(), {.handler = handler, .effects = effects}, /*down=*/50ms);
        slot.move(slot.to(), {.handler = handler, .effects = effects}, /*down=*/50ms);
      }
    }
  });
  simulate(once, restart_with_a_promise);
}

GRADED_TEST(Shards, TheReceiverLeavesForGood, 1,
            "a move completes even if its receiver passes the slot on and shuts down before its "
            "acknowledgment gets through" +
                cite("3b.4")) {
  grading::expect_marks({"a server passes a slot on and stops"});
  simulate(once, stop_the_new_owner, std::vector<NodeId>{9});
  simulate(once, stop_the_new_owner, std::vector<NodeId>{9, 37});
}

GRADED_TEST(
    Shards, CrashesBeforeTheSlotIsDurable, 2,
    "a slot survives when its new owner crashes after receiving it but before writing it to disk" +
        cite("3b.1", "3b.4")) {
  simulate(twice, [](World& world) {
    ShardCluster cluster(world, {21, 4}, assigned_to({21}, /*slots=*/1));
    const std::string key = key_in(cluster.initial_map(), Slot{0});
    cluster.expect(1, Put{key, "a"}, Written{1});

    const SlotMap next = reassigned(cluster.initial_map(), {4});
    world.slow_disk(4, 2s);
    cluster.announce(next);
    for (const Duration time : {300ms, 900ms, 1500ms}) {
      world.run_for(time);
      world.crash(4);
      world.run_for(300ms);
      world.crash(21);
      world.restart(21);
      world.restart(4);
      cluster.announce_where_missing(next);
    }

    world.slow_disk(4, 1ms);
    cluster.wait_until_settled(next);
    cluster.expect(2, Get{key}, Found{"a", 1},
                   "an acknowledged write must survive a move" + cite("3b.1"));

    // Once a server holds no slots, it has to be safe to shut down.
    world.crash(21);
    cluster.expect(2, Append{key, "b"}, Written{2});
    world.crash(4);
    world.restart(4);
    cluster.expect(2, Get{key}, Found{"ab", 2},
                   "an acknowledged write must survive a move" + cite("3b.1"));
  });
}

}  // namespace
}  // namespace octet::rebalancing::grader
