#include <algorithm>

#include "graders/harness/world/about.h"
#include "graders/stage3-partitioning/rebalancing/shard_cluster.h"
#include "runtime/describe.h"

/// Tests maps that arrive out of order, as well as delayed messages.
namespace octet::rebalancing::grader {
namespace {

constexpr std::uint32_t slot_count = 6;

/// Returns one key from each slot.
std::vector<std::string> keys_of(const SlotMap& map) {
  std::vector<std::string> keys;
  for (std::uint32_t i = 0; i < map.owners.size(); ++i) keys.push_back(key_in(map, Slot{i}));
  return keys;
}

void append_to_all(ShardCluster& cluster, const std::string& value) {
  for (const std::string& key : keys_of(cluster.initial_map()))
    cluster.written(1, Append{key, value});
}

void expect_all(ShardCluster& cluster, const std::string& value) {
  for (const std::string& key : keys_of(cluster.initial_map())) {
    EXPECT_EQ(cluster.found(2, key).value, value) << key << " must keep all acknowledged writes"
                                                  << cite("3b.1") << cluster.about_last_response();
  }
}

/// The operator announces a move to the old owner alone.
void skip_the_new_owner(World& world) {
  ShardCluster cluster(world, {21, 4}, assigned_to({21}, /*slots=*/1));
  append_to_all(cluster, "a");

  const SlotMap next = reassigned(cluster.initial_map(), {4});
  cluster.announce(next, {21});
  if (!world.run_until([&] { return cluster.view(4).epoch == next.epoch; }, cluster.bound())) {
    fail(describe("{} must learn map {} from {}, which has to give it a slot, but its view shows "
                  "another epoch",
                  name(4), number(next.epoch), name(21)) +
         about_epoch(4) + about_epoch(21) + cite("3b.5"));
  }

  cluster.wait_until_settled(next);
  expect_all(cluster, "a");
}

GRADED_TEST(Shards, MapsInAnyOrder, 3,
            "the latest map wins, even if servers receive maps late, twice, out of order or never" +
                cite("3b.2", "3b.5")) {
  for (const std::size_t size : {1U, 2U, 3U, 5U, 7U}) {
    simulate(once, [=](World& world) {
      const auto servers = ids_of_size(size);
      ShardCluster cluster(world, servers, assigned_to({servers[0]}, slot_count));
      append_to_all(cluster, "a");

      // 1. Add all servers, and prepare maps in which all but two leave and then rejoin in a
      //    different order.
      const SlotMap all = reassigned(cluster.initial_map(), servers);
      cluster.announce_and_settle(all);
      append_to_all(cluster, "b");
      const SlotMap few = reassigned(all, {servers[size - 1], servers[size / 2]});
      SlotMap back = reassigned(few, servers);
      std::ranges::reverse(back.owners);
      const SlotMap last = changed(back, {{Slot{2}, servers[0]}, {Slot{3}, servers[size - 1]}});

      // 2. While clients write, deliver those maps so that some servers miss them or see them in
      //    reverse.
      for (std::size_t i = 0; i < size; ++i) {
        if (i % 3 == 0) cluster.announce(few, {servers[i]});
        if (i % 3 == 1) cluster.announce(back, {servers[i]});
      }

      std::vector<std::size_t> calls;
      for (const std::string& key : keys_of(all)) {
        calls.push_back(cluster.call(10 + calls.size(), Append{key, "c"}));
      }
      world.run_for(300ms);

      for (std::size_t i = 0; i < size; ++i) {
        if (i % 3 != 2) cluster.announce(last, {servers[i]});
        cluster.announce(i % 2 == 0 ? back : few, {servers[i]});
      }
      cluster.announce(last);
      cluster.announce(last);

      for (const std::size_t call : calls) cluster.wait_until_done(call);
      cluster.wait_until_settled(last);
      expect_all(cluster, "abc");

      // 3. Check that stale maps and restarts have no effect.
      for (const SlotMap& old : {few, cluster.initial_map(), all}) cluster.announce(old);
      lose_power(world, servers);
      world.run_for(cluster.bound());
      EXPECT_EQ(cluster.pending_move(last), "") << "old maps and restarts must change nothing"
                                                << cite("3b.5") << cluster.about_pending_move(last);
      for (const NodeId id : servers) {
        EXPECT_EQ(number(cluster.view(id).epoch), number(last.epoch))
            << name(id) << " must keep its latest map" << cite("3b.5") << about_epoch(id);
      }
      expect_all(cluster, "abc");
    });
  }
  simulate(once, skip_the_new_owner);
}

void expect_not_owner(ShardCluster& cluster, NodeId server, const SlotMap& expected_map,
                      std::uint64_t number, const Operation& what) {
  const Output output = cluster.ask(server, {902, number}, what);
  const auto* const refused = std::get_if<NotOwner>(&output);
  if (refused == nullptr) {
    fail(name(server) + " doesn't own the slot and must reject " + grader::to_string(what) +
         ", but it responds with Done" + cite("3b.5") + cluster.about_last_response());
  }
  EXPECT_EQ(refused->map, expected_map)
      << "NotOwner must have the latest map of " << name(server) << cite("3b.5")
      << about_epoch(server) << cluster.about_last_response();
}

GRADED_TEST(Shards, OtherServersRespondNotOwner, 2,
            "a server that does not serve a slot responds with NotOwner and its latest map, and "
            "the request has no effect" +
                cite("3b.5")) {
  simulate(once, [](World& world) {
    ShardCluster cluster(world, {21, 4, 9}, assigned_to({21, 4}, /*slots=*/2));
    const std::string key = key_in(cluster.initial_map(), Slot{0});
    cluster.expect_at(21, {901, 1}, Put{key, "a"}, Written{1});

    SlotMap next = changed(cluster.initial_map(), {{Slot{0}, 9}});
    next.epoch = Epoch{(std::uint64_t{1} << 32) + 1};  // epochs needn't be consecutive
    expect_not_owner(cluster, 4, cluster.initial_map(), 1, Put{key, "b"});
    expect_not_owner(cluster, 9, cluster.initial_map(), 2, Append{key, "b"});

    cluster.announce_and_settle(next);
    expect_not_owner(cluster, 21, next, 3, Put{key, "b"});
    expect_not_owner(cluster, 21, next, 4, Get{key});
    expect_not_owner(cluster, 4, next, 5, Put{key, "b"});
    EXPECT_EQ(cluster.ask(9, {903, 1}, Get{key}), Output(Done{{903, 1}, Found{"a", 1}}))
        << "a request that got NotOwner must never take effect" << cite("3b.5")
        << cluster.about_last_response();

    // Compacting the log and restarting must not resurrect a slot that has moved away.
    const std::string other = key_in(next, Slot{1});
    cluster.force_compaction(4, other);
    cluster.announce_and_settle(changed(next, {{Slot{1}, 21}}));
    const Found much = cluster.force_compaction(21, other);

    for (const NodeId id : cluster.servers()) {
      world.crash(id);
      world.restart(id);
    }
    expect_not_owner(cluster, 21, changed(next, {{Slot{1}, 21}}), 6, Get{key});
    cluster.expect_at(21, {903, 2}, Get{other}, much,
                      "compacting the log must lose no write" + cite("3b.1"));
  });
}

enum class Interruption { nothing, restart, compaction };

/// Interrupts moves in both directions after `time`. With the latency fixed at 10 ms, the caller's
/// sweep from 5 to 75 ms hits each step of a handoff. Every other slot is empty.
void interrupt_moves(World& world, Duration time, Interruption what) {
  const SlotMap first{
      .epoch = Epoch{1}, .replicas = 1, .owners = {21, 21, 21, 21, 21, 21, 4, 4, 21, 4}};
  const SlotMap second{
      .epoch = Epoch{2}, .replicas = 1, .owners = {4, 4, 4, 4, 4, 4, 21, 21, 21, 4}};
  const SlotMap third{
      .epoch = Epoch{UINT64_MAX - 9}, .replicas = 1, .owners = {4, 4, 21, 21, 9, 9, 21, 21, 21, 4}};
  const SlotMap last = changed(third, {});

  ShardCluster cluster(world, {21, 4, 9}, first);
  const std::vector<std::string> keys = keys_of(first);
  for (std::size_t i = 0; i < 8; i += 2) cluster.written(1, Append{keys[i], "a"});

  // 1. Start the moves by telling only server 21, and then cut all links.
  cluster.announce(second, {21});
  world.run_for(time);
  world.partition({});
  world.run_for(20ms);
  if (what == Interruption::restart) lose_power(world, cluster.servers());

  // 2. Announce maps that confirm some moves, revert others and redirect two to server 9.
  for (const SlotMap& map : {third, last}) cluster.announce(map);
  if (what == Interruption::compaction) {
    for (const std::size_t stays : {8U, 9U})
      cluster.force_compaction(last.owners[stays], keys[stays], /*large_values=*/0);
  }
  if (what != Interruption::nothing) {
    world.run_for(20ms);
    lose_power(world, cluster.servers());
  }

  // 3. Heal the network. The moves have to finish although requests arrive twice per retry
  //    interval.
  cluster.announce(second);
  world.heal();
  constexpr std::uint64_t requests = 80;  // spread over the 40 retry intervals of 3b.7
  for (std::uint64_t i = 0; i < requests && !cluster.pending_move(last).empty(); ++i) {
    cluster.ask(21, {902, i}, Put{keys[8], "more often than servers retry"});
    world.run_for(cluster.bound() / requests);
  }
  if (const Description pending = cluster.pending_move(last); !pending.empty())
    fail("all moves must end in 40 retry intervals, but " + pending + cite("3b.7"));

  // 4. The servers have to become idle and still be able to move the slots later.
  const Duration time_to_become_idle = 10 * cluster.bound();  // generous, since 3b.8 sets no limit
  world.run_for(time_to_become_idle);
  const std::uint64_t events = world.events();
  world.run_for(1min);
  EXPECT_EQ(world.events(), events)
      << "servers with no slots left to hand off must become idle, but events keep occurring"
      << cite("3b.8") << grading::about_messages({.since = world.now() - 1min});

  cluster.announce_and_settle(reassigned(last, {4, 4, 21, 21, 21}));
  for (std::size_t i = 0; i < 8; ++i) cluster.found(2, keys[i]);
}

GRADED_TEST(
    Shards, InterruptedMovesComplete, 2,
    "moves that are interrupted by a network partition, later maps and restarts still complete" +
        cite("3b.2", "3b.4", "3b.7")) {
  const sim::WorldOptions steady = {.network = {.min_latency = 10ms, .max_latency = 10ms},
                                    .max_events = 100'000};
  for (Duration time = 5ms; time < 80ms; time += 10ms) {
    for (const Interruption what :
         {Interruption::nothing, Interruption::restart, Interruption::compaction}) {
      simulate({.options = steady}, interrupt_moves, time, what);
    }
  }
}

/// We delay a response from server 9 by 700 ms, so that it arrives two moves later, when the slot
/// is headed for server 9 a second time.
GRADED_TEST(Shards, LateResponses, 1,
            "a delayed response from an earlier move does not disturb the current one" +
                cite("3b.1", "3b.2")) {
  simulate(once, [](World& world) {
    ShardCluster cluster(world, {21, 4, 9}, assigned_to({21}, /*slots=*/1), /*retry=*/1s);
    SlotMap map = cluster.initial_map();

    world.delay(sent_by(9), 700ms);
    map = reassigned(map, {9});
    cluster.announce(map);
    world.run_for(50ms);
    world.heal();

    for (const NodeId to : {4, 21}) {
      map = reassigned(map, {to});
      cluster.announce_and_settle(map);
    }

    world.isolate(9);
    map = reassigned(map, {9});
    cluster.announce(map);
    world.run_for(50ms);
    world.heal();
    cluster.wait_until_serving(9);

    cluster.written(1, Append{key_in(map, Slot{0}), "a"});
    cluster.wait_until_settled(map);
    cluster.expect(2, Get{key_in(map, Slot{0})}, Found{"a", 1},
                   "an acknowledged write must survive a move" + cite("3b.1"));
  });
}

/// Moves slot 0 to server 4 and back. Every message to server 4 arrives again 20 s later.
SlotMap move_there_and_back(World& world, ShardCluster& cluster) {
  SlotMap map = cluster.initial_map();
  world.duplicate(sent_to(4), 20s);
  for (const NodeId to : {4, 21}) {
    map = changed(map, {{Slot{0}, to}});
    cluster.announce_and_settle(map);
  }
  return map;
}

/// The duplicates arrive when server 4 is expecting the slot once more.
void expect_harmless_duplicates(World& world, ShardCluster& cluster, const SlotMap& map) {
  const std::string key = key_in(map, Slot{0});
  cluster.written(1, Put{key, "a"});

  const SlotMap next = changed(map, {{Slot{0}, 4}});
  cluster.announce(next, {4});
  world.run_for(21s);

  cluster.announce_and_settle(next);
  cluster.expect(2, Get{key}, Found{"a", 1},
                 "an acknowledged write must survive a move" + cite("3b.1"));
}

/// Server 21 can delete its copy only if server 4 responds to a transfer that it already has.
void lose_the_first_acknowledgment(World& world) {
  ShardCluster cluster(world, {21, 4}, assigned_to({21}, /*slots=*/1));
  const SlotMap next = reassigned(cluster.initial_map(), {4});
  cluster.announce(next);
  cluster.wait_until_serving(4);

  world.cut_one_way(4, 21).run_for(50ms).heal();
  cluster.wait_until_settled(next);
}

GRADED_TEST(Shards, ADuplicateTransfer, 1,
            "a duplicate of a transfer is acknowledged, but not installed" + cite("3b.2", "3b.4")) {
  simulate(once, lose_the_first_acknowledgment);
  simulate(once, [](World& world) {
    ShardCluster cluster(world, {21, 4}, assigned_to({21, 4}, /*slots=*/2));
    const SlotMap map = move_there_and_back(world, cluster);
    expect_harmless_duplicates(world, cluster, map);
  });
}

GRADED_TEST(Shards, LateDuplicatesAfterCompaction, 1,
            "a server still recognizes a duplicate of an old transfer after compacting its log and "
            "restarting" +
                cite("3b.2")) {
  simulate(once, [](World& world) {
    ShardCluster cluster(world, {21, 4}, assigned_to({21, 4}, /*slots=*/2));
    const SlotMap map = move_there_and_back(world, cluster);

    cluster.force_compaction(4, key_in(map, Slot{1}));
    world.crash(4);
    world.restart(4);
    expect_harmless_duplicates(world, cluster, map);
  });
}

/// For five hours, drops the acknowledgment (if the slot `arrives`) or the transfer itself. Server
/// 21 can't tell these cases apart.
void move_without_an_answer(World& world, bool arrives) {
  ShardCluster cluster(world, {21, 4}, assigned_to({21}, /*slots=*/1), /*retry=*/1min);
  const std::string key = key_in(cluster.initial_map(), Slot{0});
  cluster.written(1, Append{key, "a"});

  const SlotMap next = reassigned(cluster.initial_map(), {4});
  cluster.announce(next);
  cluster.wait_until_serving(21, /*is_serving=*/false);

  if (arrives) {
    world.cut_one_way(4, 21);
  } else {
    world.cut_one_way(21, 4);
  }
  world.run_for(5h);
  world.heal();

  cluster.wait_until_settled(next);
  cluster.expect(2, Get{key}, Found{"a", 1},
                 "an acknowledged write must survive a move" + cite("3b.1"));
}

GRADED_TEST(Shards, LateDuplicates, 2,
            "delayed duplicates of old messages never bring back a slot that has moved on" +
                cite("3b.1", "3b.2")) {
  for (const Duration late : {30ms, 400ms, 1500ms}) {
    simulate(once, [=](World& world) {
      const std::vector<NodeId> servers = {21, 4, 9};
      ShardCluster cluster(world, servers, assigned_to({21}, /*slots=*/2));
      world.duplicate(every_message, late);
      std::string value;
      SlotMap map = cluster.initial_map();

      // Owners recur, so that duplicates from one move can be mistaken for a later one.
      for (const NodeId to : {4, 21, 4, 9, 21, 9, 4, 21}) {
        value += static_cast<char>('a' + value.size());
        cluster.written(1, Append{key_in(map, Slot{0}), value.substr(value.size() - 1)});
        map = changed(map, {{Slot{0}, to}});
        cluster.announce_and_settle(map);
        if (value.size() % 3 == 0) {
          for (const NodeId id : servers) {
            world.crash(id);
            world.restart(id);
          }
        }
        if (value.size() % 3 == 1) world.run_for(late / 2);
      }

      for (const NodeId id : servers) {
        world.crash(id);
        world.restart(id);
      }
      world.run_for(2 * late);
      EXPECT_EQ(cluster.pending_move(map), "") << "duplicates of old messages must change nothing"
                                               << cite("3b.2") << cluster.about_pending_move(map);
      cluster.expect(2, Get{key_in(map, Slot{0})}, Found{value, value.size()},
                     "an acknowledged write must survive a move" + cite("3b.1"));
    });
  }
}

GRADED_TEST(
    Shards, HoursWithoutAResponse, 1,
    "an old owner that hears nothing for hours neither serves the slot again nor deletes it" +
        cite("3b.2", "3b.4")) {
  for (const bool arrives : {true, false}) simulate(once, move_without_an_answer, arrives);
}

}  // namespace
}  // namespace octet::rebalancing::grader
