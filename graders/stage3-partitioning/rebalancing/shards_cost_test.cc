#include <fmt/format.h>

#include "graders/harness/world/about.h"
#include "graders/stage3-partitioning/rebalancing/shard_cluster.h"
#include "runtime/describe.h"

/// Tests that moves use bounded traffic and don't delay unrelated work (3b.7, 3b.8).
namespace octet::rebalancing::grader {
namespace {

using grading::about_messages;

/// We accept up to ten messages where 3b.8 asks for about one per retry interval.
constexpr int max_sends_per_interval = 10;

/// Counts the bytes that servers send each other from now on.
class TrafficMeter {
 public:
  explicit TrafficMeter(World& world)
      : world_(world), begin_(world.now()), traffic_(measure(world)) {}

  /// Checks the traffic for moving `content` bytes, which a server may resend about once per retry
  /// interval (3b.8).
  void expect_at_most(std::size_t content, Duration retry) const {
    const auto retries = static_cast<std::size_t>((world_.now() - begin_) / retry);

    // Twice the content leaves room for encoding and for an early retry.
    constexpr std::size_t max_copies = 2;
    constexpr std::size_t other_messages = 5'000;  // bytes of maps, offers and acknowledgments
    const std::size_t max_per_interval = max_copies * content + other_messages;
    EXPECT_LE(traffic_->bytes, max_per_interval * (1 + retries))
        << "servers sent too many bytes to move " << content << " bytes in "
        << fmt::format("{} retry intervals", retries) << cite("3b.8")
        << about_messages({.since = begin_});
  }

 private:
  World& world_;
  Duration begin_;
  std::shared_ptr<const Traffic> traffic_;
};

/// Fills the slot with 2 kB values and returns their total size.
std::size_t fill(ShardCluster& cluster, Slot slot, int values) {
  for (int i = 0; i < values; ++i) {
    cluster.execute(1, Put{key_in(cluster.initial_map(), slot, i), std::string(2'000, 'v')});
  }
  return static_cast<std::size_t>(values) * 2'000;
}

/// Gives server `one` 20 ms to persist the map before slowing its disk, and then announces the map
/// to all servers.
void announce_around_a_slow_disk(World& world, ShardCluster& cluster, const SlotMap& map,
                                 NodeId one, Duration disk) {
  cluster.announce(map, {one});
  world.run_for(20ms);
  world.slow_disk(one, disk);
  cluster.announce(map);
}

GRADED_TEST(
    Shards, TrafficIsBounded, 2,
    "servers send only the slots that change owner, and resend them about once per retry_interval" +
        cite("3b.8")) {
  const auto retry = 500ms;
  simulate(once, [=](World& world) {
    ShardCluster cluster(world, {21, 4, 9}, assigned_to({21, 4}, /*slots=*/4), retry);
    const std::size_t content = fill(cluster, Slot{0}, /*values=*/10);
    fill(cluster, Slot{1}, /*values=*/10);
    fill(cluster, Slot{2}, /*values=*/10);

    const TrafficMeter sent(world);
    // The slow server needs five seconds to store the slot.
    const SlotMap map = changed(cluster.initial_map(), {{Slot{0}, 9}});
    announce_around_a_slow_disk(world, cluster, map, /*one=*/9, /*disk=*/5s);
    cluster.wait_until_settled(map);
    sent.expect_at_most(content, retry);
  });
}

/// While the new owner is down, the old owner receives 100 maps and requests within one retry
/// interval.
GRADED_TEST(Shards, MessagesAreRarelyRepeated, 1,
            "a server does not keep repeating a message within one retry_interval, however many "
            "maps and requests arrive" +
                cite("3b.8")) {
  simulate(once, [](World& world) {
    ShardCluster cluster(world, {21, 4}, assigned_to({21}, /*slots=*/2), /*retry=*/5s);
    const auto times = std::make_shared<std::map<std::string, int>>();
    world.crash(4);
    world.drop([=](const Envelope& message) {
      ++(*times)[std::string(message.bytes)];
      return true;
    });

    SlotMap map = cluster.initial_map();
    for (int i = 0; i < 100; ++i) {
      map = changed(map, {{Slot{0}, 4}});
      cluster.announce(map);
      cluster.call(1 + i, Get{key_in(map, Slot{0}, i)});
      world.run_for(10ms);
    }

    for (const auto& [message, count] : *times) {
      EXPECT_LE(count, max_sends_per_interval)
          << "server 21 repeats a message too often in one retry interval" << cite("3b.8")
          << about_messages({.from = 21});
    }
  });
}

GRADED_TEST(Shards, NewMapsCauseNoResends, 1,
            "a slot in transit is not sent again for every new map" + cite("3b.8")) {
  const auto retry = 500ms;
  simulate(once, [=](World& world) {
    ShardCluster cluster(world, {21, 4, 9}, assigned_to({21}, /*slots=*/4), retry);
    const std::size_t content = fill(cluster, Slot{0}, /*values=*/10);

    const TrafficMeter sent(world);
    SlotMap map = changed(cluster.initial_map(), {{Slot{0}, 4}});
    announce_around_a_slow_disk(world, cluster, map, /*one=*/4, /*disk=*/2s);

    // Announce 100 maps that move a different slot back and forth.
    for (int i = 0; i < 100; ++i) {
      cluster.announce(map, {21, 9});
      world.run_for(4ms);
      map = changed(map, {{Slot{1}, i % 2 == 0 ? 9U : 21U}});
    }

    cluster.announce_and_settle(map);
    sent.expect_at_most(content, retry);
    EXPECT_EQ(cluster.found(1, key_in(map, Slot{0})).version, 1U)
        << "an acknowledged write must survive the move" << cite("3b.1")
        << cluster.about_last_response();
  });
}

GRADED_TEST(Shards, RetriesFollowTheInterval, 1,
            "a server sends only a few messages per retry_interval to a new owner that is down" +
                cite("3b.8")) {
  simulate(once, [](World& world) {
    constexpr Duration long_retry = 5s;
    constexpr std::size_t retries = 20;
    ShardCluster cluster(world, {21, 4}, assigned_to({21}, /*slots=*/1), long_retry);

    world.crash(4);
    const auto traffic = measure(world);
    cluster.announce(reassigned(cluster.initial_map(), {4}));
    world.run_for(retries * long_retry);
    EXPECT_LE(traffic->messages, max_sends_per_interval * retries)
        << "too many messages in " << retries << " retry intervals to a server that is down"
        << cite("3b.8") << about_messages({.from = 21});
  });
}

GRADED_TEST(Shards, RequestsCauseNoResends, 1,
            "a slot in transit is not sent again for every client request" + cite("3b.8")) {
  const auto retry = 500ms;
  simulate(once, [=](World& world) {
    ShardCluster cluster(world, {21, 4}, assigned_to({21}, /*slots=*/1), retry);
    const std::size_t content = fill(cluster, Slot{0}, /*values=*/10);

    const TrafficMeter sent(world);
    const SlotMap map = reassigned(cluster.initial_map(), {4});
    announce_around_a_slow_disk(world, cluster, map, /*one=*/4, /*disk=*/2s);
    for (std::uint64_t i = 1; i <= 100; ++i) {
      const std::string key = key_in(map, Slot{0}, 50);
      for (const NodeId id : cluster.servers()) cluster.ask(id, {901, 2 * i}, Get{key});
      world.run_for(2ms);
    }

    cluster.wait_until_settled(map);
    sent.expect_at_most(content, retry);
  });
}

GRADED_TEST(Shards, AStuckSlotBlocksNoOther, 2,
            "a slot that cannot move does not prevent other slots from being served or moved" +
                cite("3b.7")) {
  simulate(twice, [](World& world) {
    ShardCluster cluster(world, {21, 4, 9, 37}, assigned_to({21, 4}, /*slots=*/8));
    const SlotMap& initial_map = cluster.initial_map();
    for (std::uint32_t i = 0; i < 8; ++i)
      cluster.written(1, Put{key_in(initial_map, Slot{i}), "a"});

    // Slot 0 goes to a server that is down, slots 2 and 3 to one that is up.
    world.crash(9);
    const SlotMap map = changed(initial_map, {{Slot{0}, 9}, {Slot{2}, 37}, {Slot{3}, 37}});
    cluster.announce(map);
    world.run_for(1s);

    const std::size_t call = cluster.call(3, Append{key_in(map, Slot{0}), "b"});  // may block
    for (std::uint32_t i = 1; i < 8; ++i) {
      cluster.expect(2, Append{key_in(map, Slot{i}), "b"}, Written{2});
    }

    const auto moved = [&] { return cluster.serves(37, Slot{2}) && cluster.serves(37, Slot{3}); };
    EXPECT_TRUE(world.run_until(moved, cluster.bound()))
        << "only server 9 is down, but "
        << cluster.describe_unserved(37, cluster.serves(37, Slot{2}) ? Slot{3} : Slot{2})
        << cite("3b.7");
    EXPECT_TRUE(world.run_until([&] { return !cluster.holds(21, Slot{2}); }, cluster.bound()))
        << name(21) << " must delete slot 2, which has moved" << cite("3b.4")
        << about_slot(21, Slot{2}) << about_slot(37, Slot{2});

    world.run_for(20s);
    world.restart(9);
    cluster.announce_and_settle(map);
    cluster.wait_until_done(call);
    cluster.expect(2, Get{key_in(map, Slot{0})}, Found{"ab", 2},
                   "an acknowledged write must survive a move" + cite("3b.1"));
  });
}

GRADED_TEST(Shards, ASlowServerBlocksNoOther, 1,
            "a server with a slow disk does not delay moves to other servers" + cite("3b.7")) {
  simulate(once, [](World& world) {
    ShardCluster cluster(world, {21, 4, 9}, assigned_to({21}, /*slots=*/13));
    const SlotMap map = changed(reassigned(cluster.initial_map(), {4, 9}), {{Slot{12}, 21}});
    announce_around_a_slow_disk(world, cluster, map, /*one=*/4, /*disk=*/10s);

    const auto unmoved = [&]() -> std::optional<Slot> {
      for (std::uint32_t i = 1; i < 12; i += 2) {
        if (!cluster.serves(9, Slot{i}) || cluster.holds(21, Slot{i})) return Slot{i};
      }
      return std::nullopt;
    };
    const auto describe_unmoved = [&](Slot slot) {
      if (!cluster.serves(9, slot)) return cluster.describe_unserved(9, slot);
      return describe("{} still holds slot {}, which {} serves", name(21), slots::number(slot),
                      name(9)) +
             about_slot(21, slot) + about_slot(9, slot);
    };
    const bool have_moved = world.run_until([&] { return !unmoved(); }, cluster.bound());
    EXPECT_TRUE(have_moved) << "only server 4 is slow, but " << describe_unmoved(unmoved().value())
                            << cite("3b.7");

    cluster.expect(1, Put{key_in(map, Slot{1}), "a"}, Written{1});
    EXPECT_EQ(cluster.written(1, Put{key_in(map, Slot{12}), "a"}), 1U)
        << "slot 12 does not move and must be served" << cite("3b.7")
        << cluster.about_last_response();
  });
}

}  // namespace
}  // namespace octet::rebalancing::grader
