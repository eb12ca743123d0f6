#include <fmt/format.h>

#include "graders/harness/world/cut.h"
#include "graders/stage5-membership/shards/scenarios.h"
#include "testing/node_lists.h"

/// Tests that move shards during crashes and network faults.
namespace octet::shards::grader {
namespace {

const Layout two_shards = {.owners = {one, three}};

void cut_one_way(World& world, Group from, const Nodes& to) {
  for (const NodeId sender : servers_of(from)) {
    for (const NodeId receiver : to) world.cut_one_way(sender, receiver);
  }
}

GRADED_TEST(Moves, AFaultAtEachStep, 2,
            "a move resumes after a crash or a partition at any step, and loses no writes" +
                cite("5h.4", "5h.5", "5h.6")) {
  const std::vector<std::function<void(Store&)>> faults = {
      [](Store& store) { store.restart(servers_of(one)); },
      [](Store& store) { store.restart(servers_of(three)); },
      [](Store& store) { store.world().isolate(store.leader_of(servers_of(one))); },
      [](Store& store) { store.world().isolate(store.leader_of(servers_of(three))); },
      [](Store& store) { cut_one_way(store.world(), one, servers_of(three)); },
      [](Store& store) { cut_one_way(store.world(), three, servers_of(one)); },
      // Cut off the new owner's leader from its own group, but not from other nodes.
      [](Store& store) {
        grading::cut(store.world(), {store.leader_of(servers_of(three))}, servers_of(three));
      }};
  for (const auto& fault : faults) {
    at_each_step(/*steps=*/6, two_shards, [&](Store& store, const auto& reach_step) {
      store.execute(alice, kv::Append{store.key(0), "1,"});
      store.call(admin, Move{Shard{0}, three});
      reach_step();

      fault(store);
      store.call(alice, kv::Append{store.key(0), "2,"});
      store.world().run_for(300ms);

      log_step("the map changes again before the fault is over");
      store.call(admin, Move{Shard{0}, four});
      store.call(bob, kv::Append{store.key(0), "3,"});
      store.world().run_for(700ms);
      store.finish();
    });
  }
}

/// We move the shard back before the old owner has received the acknowledgment of the first move.
GRADED_TEST(Moves, AShardReturnsUnacknowledged, 1,
            "a shard keeps its writes when it returns to a group that still has the old copy" +
                cite("5h.5", "5h.6")) {
  simulate({}, [](World& world) {
    Store store(world, two_shards);
    store.execute(alice, kv::Append{store.key(0), "1,"});

    // 1. The shard reaches group 3, whose acknowledgment is lost.
    cut_one_way(world, three, servers_of(one));
    store.call(admin, Move{Shard{0}, three});
    store.call(bob, kv::Append{store.key(0), "2,"});
    world.run_for(700ms);

    // 2. Group 3 accepts another write, and group 1 can no longer reach it.
    store.call(bob, kv::Append{store.key(0), "3,"});
    cut_one_way(world, one, servers_of(three));
    world.run_for(300ms);

    // 3. The shard returns to group 1, which may still hold the copy without those writes.
    world.heal();
    cut_one_way(world, one, servers_of(three));
    store.call(admin, Move{Shard{0}, one});
    world.run_for(700ms);
    store.finish();
  });
}

GRADED_TEST(
    Moves, CallsRaceWithTheHandover, 1,
    "calls that enter the old owner's log during a handover are neither lost nor executed twice" +
        cite("5h.4", "5h.5")) {
  simulate({}, [](World& world) {
    Store store(world, two_shards);

    log_step("the old owner's log is slow, so calls enter it while it gives the shard away");
    store.execute(alice, kv::Append{store.key(0), "0,"});
    for (const NodeId server : servers_of(one)) world.slow_disk(server, 40ms);
    schedule_calls(store, /*interval=*/15ms, /*time=*/900ms,
                   [&store, count = 0](grading::Random&) mutable {
                     return Operation(kv::Append{store.key(0), fmt::format("{},", ++count)});
                   });

    store.call(admin, Move{Shard{0}, three});
    world.run_for(900ms);
    store.finish();
  });
}

/// Moves both shards along `route` and then replays the messages between groups, in either the
/// original or the reverse order.
void move_and_replay(World& world, const std::vector<Group>& route, bool is_backwards) {
  Store store(world, {.owners = {one, one}, .others = {three, four}});

  Duration replay_time = 7s;
  const auto execute = [&](NodeId client, const Operation& operation) {
    replay_time += is_backwards ? -50ms : 50ms;
    replay_after(world, std::max(replay_time - world.now(), Duration::zero()));
    store.execute(client, operation);
  };

  const std::string x = store.key(0);
  const std::string y = store.key(1);  // this shard is empty during the moves

  // 1. Move the shards, scheduling duplicates of each call's messages to arrive at about 7 s.
  execute(alice, kv::Append{x, "1,"});
  execute(alice, kv::Append{x, "2,"});
  execute(carol, kv::Cas{y, "later", "too late"});
  for (const Group group : route) {
    execute(admin, SetGroups{{group}});
    store.wait_for_moves();
    execute(bob, kv::Append{x, fmt::format("{},", store.calls().size())});
    store.restart({admin, bob});
  }
  execute(admin, SetGroups{{route.back()}});
  world.heal();
  for (int put = 0; put < 5; ++put) store.execute(bob, kv::Put{y, "later"});  // force a snapshot

  // 2. Restart all servers and let the duplicates arrive.
  store.restart(all_servers(store.config()));
  drop_replies_to(world, bob);  // bob receives just the duplicates
  world.run_for(std::max(Duration(8s) - world.now(), Duration::zero()));
  world.heal();

  // 3. Check that Bob has not adopted a stale map, by letting him reach only the final owner. We
  //    skip the partition if that is also the initial owner, since he might never have needed a
  //    newer map.
  if (route.back() != one) world.cut_off(grading::joined({bob}, servers_of(route.back())));
  store.wait_for(store.call(bob, kv::Get{y}),
                 "the client can still reach the group that it last used" + cite("5h.7"));

  world.heal();
  store.execute(admin, SetGroups{{route.back()}});
  store.finish();
}

GRADED_TEST(Moves, OldMessagesChangeNothing, 2,
            "late messages neither restore old content nor delete a shard that has returned" +
                cite("5h.4", "5h.6")) {
  for (const std::vector<Group>& route : std::vector<std::vector<Group>>{
           {three}, {three, one}, {three, four}, {three, one, three}, {three, four, one}}) {
    for (const bool is_backwards : {false, true}) {
      simulate({}, move_and_replay, route, is_backwards);
    }
  }
}

GRADED_TEST(Moves, AnOldAcknowledgmentDeletesNothing, 1,
            "the acknowledgment of an earlier handover does not complete a later handover of the "
            "same shard" +
                cite("5h.6")) {
  simulate({}, [](World& world) {
    Store store(world, two_shards);

    replay_after(world, 4s);
    store.move(/*shard=*/0, three);
    store.move(/*shard=*/0, one);
    store.execute(alice, kv::Append{store.key(0), "1,"});

    log_step("old acknowledgments of the first move arrive while the shard repeats that move");
    world.heal();
    cut_one_way(world, one, servers_of(three));
    store.call(admin, Move{Shard{0}, three});
    world.run_for(4s);
    store.finish();
  });
}

GRADED_TEST(Moves, TheMapArrivesLate, 1,
            "a move completes, and loses no writes, even if the new owner learns the map late" +
                cite("5h.4", "5h.9")) {
  simulate({}, [](World& world) {
    Store store(world, two_shards);
    store.execute(alice, kv::Append{store.key(0), "1,"});

    log_step("the new owner learns the map late, and one of the old owner's servers much later");
    grading::cut(world, servers_of(three), controllers);
    world.isolate(servers_of(one).front());
    store.call(admin, Move{Shard{0}, three});
    world.run_for(1500ms);
    for (const char* value : {"2,", "3,", "4,"}) store.call(bob, kv::Append{store.key(0), value});
    world.run_for(500ms);
    store.finish();
  });
}

Operation operation_on(const std::string& key, const std::string& value, Random& random) {
  const std::uint64_t kind = random.below(8);
  if (kind == 0) return kv::Put{key, value};
  if (kind == 1) return kv::Cas{key, "", value};
  return kind < 4 ? Operation(kv::Get{key}) : Operation(kv::Append{key, value});
}

GRADED_TEST(Moves, RandomFaults, 3,
            "results are linearizable while shards move, servers crash and messages are lost" +
                cite("5h.1", "5h.2", "5h.3", "5h.4", "5h.5", "5h.6", "5h.7", "5h.8", "5h.9")) {
  with_random_layouts(/*runs=*/120, [](Store& store) {
    run_nemesis(store, [&store, count = 0](Random& random) mutable {
      const std::string key =
          store.key(static_cast<std::uint32_t>(random.below(store.map().owners.size())));
      return operation_on(key, fmt::format("{},", ++count), random);
    });
    store.finish();
  });

  with_random_layouts(/*runs=*/15, [](Store& store) {
    grading::DrawnWorkload drawn(store.world().seed(),
                                 {.age = 255, .burst = 7, .keys = 255, .bytes = 1'000});
    const auto generate = [&](Random& random) {
      const std::string key = drawn.key(random);
      return operation_on(key, drawn.value(random), random);
    };
    run_nemesis(store, generate, &drawn);
    store.finish();
  });
}

}  // namespace
}  // namespace octet::shards::grader
