#include "graders/harness/world/cut.h"
#include "graders/stage5-membership/cross-shard/list_append.h"
#include "testing/node_lists.h"

/// Tests that run transactions during crashes, shard moves and message delays.
namespace octet::shards::grader {
namespace {

const Layout a_spare_group = {.owners = {one, three, one}};

Transaction append_to_two(Store& store, ListAppend& workload) {
  return {.steps = {workload.append(store.key(0)), workload.append(store.key(1))}};
}

GRADED_TEST(Resilient, NonBlockingCommit, 2,
            "a transaction ends and releases its locks, whichever server or client crashes at "
            "whichever step" +
                cite("5i.4", "5i.5")) {
  const std::vector<std::function<void(Store&)>> faults = {
      // The client fails.
      [](Store& store) { store.crash({alice}); }, [](Store& store) { store.restart({alice}); },
      // Servers fail.
      [](Store& store) {
        store.crash({store.leader_of(servers_of(one)), store.leader_of(servers_of(three))});
      },
      [](Store& store) { store.restart(servers_of(one)); },
      [](Store& store) { store.restart(servers_of(three)); },
      // Grow group 3's log first, so that it restarts from a snapshot if the solution saves any.
      [](Store& store) {
        grading::cut(store.world(), servers_of(one), servers_of(three));
        for (int call = 0; call < 6; ++call) store.call(carol, kv::Get{store.key(1, 1)});
        store.world().run_for(300ms);
        store.world().heal();
        store.restart(servers_of(three));
      }};

  for (const auto& fault : faults) {
    const auto interrupt = [&](Store& store, ListAppend& workload, const auto& reach_step) {
      store.call(alice, append_to_two(store, workload));
      reach_step();
      fault(store);

      if (store.world().is_up(alice)) store.call(alice, workload.append(store.key(0, 1)));
      store.wait_for(store.call(bob, append_to_two(store, workload)),
                     "most servers of each group are up" + cite("5i.5"));
    };
    list_append_at_each_step(/*steps=*/6, a_spare_group, interrupt);
  }
}

GRADED_TEST(Resilient, ALongPartition, 1,
            "a transaction stays atomic through a long partition between its groups, and blocks no "
            "other shard" +
                cite("5i.1", "5i.5")) {
  list_append_at_each_step(
      /*steps=*/6, a_spare_group, [](Store& store, ListAppend& workload, const auto& reach_step) {
        store.call(alice, append_to_two(store, workload));
        reach_step();
        log_step("a long partition separates the transaction's groups");
        grading::cut(store.world(), servers_of(one), servers_of(three));
        store.world().isolate(alice);
        store.call(bob, kv::Get{store.key(0)});
        store.call(bob, kv::Get{store.key(1)});
        store.wait_for(store.call(bob, Transaction{.steps = {workload.append(store.key(2))}}),
                       "no other transaction uses its shard" + cite("5i.5"));
        store.world().run_for(12s);
      });
}

GRADED_TEST(
    Resilient, ConcurrentShardMoves, 2,
    "a transaction stays atomic and isolated while its shards move together with their locks" +
        cite("5i.6")) {
  for (const Change& change : {Change(Move{Shard{0}, four}), Change(Move{Shard{1}, four}),
                               Change(Move{Shard{0}, three}), Change(SetGroups{{four}})}) {
    list_append_at_each_step(
        /*steps=*/6, a_spare_group,
        [&](Store& store, ListAppend& workload, const auto& reach_step) {
          World& world = store.world();
          store.call(alice, append_to_two(store, workload));
          reach_step();
          log_step("the transaction is held up while the map changes");
          world.drop([](const Envelope& message) {
            return std::minmax({group_of(message.from), group_of(message.to)}) ==
                   std::pair(one, three);
          });

          world.isolate(alice);
          store.call(admin, change);
          world.run_for(700ms);

          store.call(bob, kv::Get{store.key(1)});
          store.call(bob, workload.append(store.key(0)));
          store.call(carol,
                     Transaction{.steps = {workload.append(store.key(1)), kv::Get{store.key(0)}}});
          world.run_for(500ms);
        });
  }
}

GRADED_TEST(Resilient, ALargeShardMovesSlowly, 1,
            "conflicting transactions stay correct while their shard moves in several chunks" +
                cite("5i.6")) {
  simulate({.runs = 6}, [](World& world) {
    Store store(world, {.owners = {one, three}, .snapshot_interval = 10'000});
    ListAppend workload(store);
    std::string large(store.config().raft.max_bytes, 'k');
    while (shard_of(store.map(), large) != Shard{0}) large += std::to_string(large.size());
    store.execute(alice, workload.append(large));

    grading::cut(world, servers_of(one), servers_of(four));
    grading::cut(world, grading::joined(servers_of(three), {alice, bob, carol}), controllers);
    store.call(admin, Move{Shard{0}, four});
    const std::vector<std::string> keys = {store.key(0), store.key(1)};
    world.delay(crosses_groups, 60ms);
    world.run_for(1s);

    store.call(bob, append_to_two(store, workload));
    store.call(alice, Transaction{.steps = {workload.append(keys[1]), workload.append(keys[0])}});
    schedule_calls(store, /*interval=*/30ms, /*time=*/3s,
                   [&](Random& random) { return workload.random_operation(keys, random); });

    world.run_for(2s);
    world.heal();
    world.run_for(1s);
    workload.finish();
  });
}

GRADED_TEST(Resilient, AnOldCopyDoesNotVote, 1,
            "a group does not vote for a shard that it has handed over but not yet deleted" +
                cite("5i.6")) {
  simulate({}, [](World& world) {
    Store store(world, a_spare_group);
    ListAppend workload(store);
    log_step("group 1 misses a move, and the old owner does not hear that the shard has arrived");
    grading::cut(world, servers_of(one), controllers);
    world.drop([](const Envelope& message) {
      return group_of(message.from) == four && group_of(message.to) == three;
    });

    store.call(admin, Move{Shard{1}, four});
    world.run_for(700ms);
    store.call(bob, workload.append(store.key(1)));
    world.run_for(500ms);

    store.call(alice, Transaction{.steps = {workload.append(store.key(0)), kv::Get{store.key(1)}}});
    store.call(carol, append_to_two(store, workload));
    world.run_for(700ms);
    workload.finish();
  });
}

GRADED_TEST(Resilient, LateMessagesChangeNothing, 2,
            "late and duplicated messages neither lock a key nor repeat a step" +
                cite("5i.3", "5i.4")) {
  for (const Duration delay : {Duration(30ms), Duration(150ms), Duration(3s)}) {
    simulate({.runs = 2}, [&](World& world) {
      Store store(world, a_spare_group);
      ListAppend workload(store);
      const std::string x = store.key(0);
      const std::string y = store.key(1);

      replay_after(world, delay);
      store.execute(alice, append_to_two(store, workload));
      store.execute(alice, Transaction{{{x, "1,2,3,"}}, {workload.append(y), workload.append(x)}});
      for (int round = 0; round < 3; ++round) {
        store.call(alice,
                   Transaction{.steps = {workload.append(x), workload.append(y), kv::Get{y}}});
        store.call(bob, Transaction{.steps = {workload.append(y), workload.append(x), kv::Get{x}}});
        store.wait_for_all();
      }

      store.move(/*shard=*/1, four);
      store.move(/*shard=*/1, three);
      store.restart(servers_of(three));
      world.heal();
      world.run_for(delay);

      store.execute(carol, append_to_two(store, workload));
      workload.finish();
    });
  }
}

GRADED_TEST(Resilient, AnAbortOvertakesItsRequest, 1,
            "a request to prepare that arrives after the abort of its transaction locks nothing" +
                cite("5i.4")) {
  list_append_at_each_step(
      /*steps=*/3, a_spare_group, [](Store& store, ListAppend& workload, const auto& reach_step) {
        World& world = store.world();
        log_step("the abort of a rejected transaction overtakes its request to prepare");
        const std::string x = store.key(0);
        const std::string y = store.key(1);
        world.delay(
            [](const Envelope& message) {
              return crosses_groups(message) && group_of(message.to) == three;
            },
            1500ms);
        store.call(alice, Transaction{{{x, "1,2,"}}, {workload.append(x), workload.append(y)}});
        reach_step();
        world.heal();
        world.run_for(2s);
        store.execute(bob, append_to_two(store, workload));
      });
}

GRADED_TEST(Resilient, RandomFaults, 3,
            "transactions are strictly serializable while shards move, servers crash and messages "
            "are lost" +
                cite("5i.1", "5i.2", "5i.3", "5i.4", "5i.5", "5i.6")) {
  with_random_layouts(/*runs=*/70, [](Store& store) {
    ListAppend workload(store);
    std::vector<std::string> keys = {store.key(0, 1), store.key(1, 1)};
    for (std::uint32_t shard = 0; shard < store.map().owners.size(); ++shard) {
      keys.push_back(store.key(shard));
    }
    run_nemesis(store, [&](Random& random) { return workload.random_operation(keys, random); });
    workload.finish();
  });

  with_random_layouts(/*runs=*/10, [](Store& store) {
    ListAppend workload(store);
    const grading::DrawnWorkload drawn(store.world().seed(), {.age = 255, .burst = 7, .keys = 63});
    const auto generate = [&](Random& random) {
      return workload.random_operation(
          {store.key(0), store.key(1), drawn.key(random), drawn.key(random)}, random);
    };
    run_nemesis(store, generate, &drawn);
    workload.finish();
  });
}

}  // namespace
}  // namespace octet::shards::grader
