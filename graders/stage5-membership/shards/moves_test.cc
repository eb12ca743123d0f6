#include <fmt/format.h>

#include "graders/stage5-membership/shards/scenarios.h"

/// Tests for moving shards, including while a whole group is down.
namespace octet::shards::grader {
namespace {

const Layout six_shards = {.owners = {one, one, one, three, three, three}, .others = {four, seven}};

void append_to_each_shard(Store& store, NodeId client, const std::string& value) {
  for (std::uint32_t shard = 0; shard < store.map().owners.size(); ++shard) {
    store.call(client, kv::Append{store.key(shard), value});
  }
  store.wait_for_all();
}

GRADED_TEST(Moves, ShardsMoveWithTheirKeys, 3,
            "as groups join and leave, shards follow the map with all their keys, and old copies "
            "are deleted" +
                cite("5h.3", "5h.4", "5h.5", "5h.6")) {
  simulate({}, [](World& world) {
    Store store(world, six_shards);
    append_to_each_shard(store, alice, "1,");

    store.execute(alice, kv::Put{store.key(0, 1), "emptied elsewhere"});
    store.move(/*shard=*/0, three);
    store.execute(bob, kv::Put{store.key(0, 1), ""});
    store.move(/*shard=*/0, three);
    store.move(/*shard=*/0, one);
    store.move(/*shard=*/3, one);

    store.execute(admin, SetGroups{{one, three}});
    for (const SetGroups& request :
         {SetGroups{{one, three, four}}, SetGroups{{one, three, four, seven}},
          SetGroups{{three, four, seven}}, SetGroups{{four, seven}}}) {
      store.execute(admin, request);
      append_to_each_shard(store, bob, "2,");
      store.wait_for_moves();
    }
    world.run_for(2s);

    log_step("the initial groups are switched off, and all other nodes restart");
    store.restart(world.ids());
    store.crash(servers_of(one));
    store.crash(servers_of(three));
    for (const NodeId down : controllers) {
      store.crash({down});
      store.restart({alice});
      append_to_each_shard(store, alice, "3,");
      store.restart({down});
    }
    store.execute(admin, SetGroups{{seven}});
    store.wait_for_moves();
    store.execute(admin, SetGroups{{one, seven}});
    store.finish();
  });
}

GRADED_TEST(Moves, RetriesFollowTheShard, 2,
            "a call whose response was lost takes effect once and keeps its result, wherever its "
            "shard moves" +
                cite("5h.5")) {
  for (const std::vector<Group>& route :
       std::vector<std::vector<Group>>{{three}, {four, three}, {three, one}}) {
    simulate({}, [&](World& world) {
      Store store(world);
      store.execute(alice, kv::Append{store.key(1), "0,"});

      log_step("group 1 executes calls, but its responses are lost");
      world.drop([](const Envelope& message) {
        return message.to == alice && group_of(message.from) == one;
      });
      store.call(alice, kv::Append{store.key(0), "1,"});
      store.call(alice, kv::Cas{store.key(0, 1), "", "swapped"});
      store.call(alice, kv::Append{store.key(2), "2,"});
      store.execute(alice, kv::Append{store.key(1), "3,"});

      world.run_for(500ms);
      world.heal();
      world.isolate(alice);
      for (const Group group : route) {
        store.move(/*shard=*/0, group);
        store.execute(bob, kv::Append{store.key(0), "4,"});
      }
      store.restart(servers_of(route.back()));
      store.finish();
    });
  }
}

GRADED_TEST(Moves, AnArrivingShardKeepsOtherResults, 1,
            "an arriving shard does not make a group forget the calls that it has executed on its "
            "other shards" +
                cite("5h.5")) {
  simulate({}, [](World& world) {
    Store store(world);
    log_step("a shard arrives at a group that has executed newer calls from the same client");
    store.execute(alice, kv::Append{store.key(0), "1,"});
    replay_after(world, 3s);
    store.execute(alice, kv::Append{store.key(1), "2,"});
    store.execute(alice, kv::Append{store.key(1), "3,"});
    drop_replies_to(world, alice);
    store.call(alice, kv::Append{store.key(1), "4,"});
    store.move(/*shard=*/0, three);
    world.run_for(3s);
    store.finish();
  });
}

GRADED_TEST(Moves, OtherShardsStayAvailable, 2,
            "a group that is down blocks only the shards that it must send or receive" +
                cite("5h.7")) {
  for (const Group down : {one, three, four, seven}) {
    simulate({}, [&](World& world) {
      Store store(world, {.owners = {one, one, one, one, one, three, three, three},
                          .others = {four, seven}});
      append_to_each_shard(store, alice, "1,");
      const Map before = store.map();

      store.crash(servers_of(down));
      log_step("messages between groups are lost at first, so the groups must retry");
      world.drop([](const Envelope& message) {
        // Controllers and clients have higher ids than the servers of any group.
        const bool is_between_servers = std::max(message.from, message.to) < controllers.front();
        return crosses_groups(message) && is_between_servers;
      });
      store.execute(admin, SetGroups{{one, three, four, seven}});

      std::vector<std::size_t> calls;
      world.isolate(bob);
      for (std::uint32_t shard = 0; shard < before.owners.size(); ++shard) {
        calls.push_back(store.call(bob, kv::Append{store.key(shard), "2,"}));
      }
      world.run_for(500ms);
      world.heal();

      for (std::uint32_t shard = 0; shard < before.owners.size(); ++shard) {
        const Group from = before.owners[shard];
        const Group to = store.map().owners[shard];
        ASSERT_TRUE(to != down || store.ownership().holds(from, Shard{shard}))
            << fmt::format("group {} must show shard {} in its view, because its new owner is down",
                           from.value, shard)
            << cite("5h.6");

        if (from == down || to == down) continue;
        store.wait_for(calls[shard],
                       "the old and the new owner of its shard are up" + cite("5h.7"));
        ASSERT_TRUE(world.run_until([&] { return store.ownership().serves(to, Shard{shard}); },
                                    liveness_bound))
            << fmt::format(
                   "shard {} did not finish moving from group {} to group {}, although both are up",
                   shard, from.value, to.value)
            << cite("5h.7");
      }

      store.finish();
    });
  }
}

GRADED_TEST(Moves, ACallTimesOutDuringAMove, 1,
            "a call must end within request_timeout even if its shard gets a new owner, and does "
            "not block later calls" +
                cite("5h.2", "5h.7")) {
  simulate({}, [](World& world) {
    Store store(world, {.others = {four, seven}, .request_timeout = 5s});
    store.move(/*shard=*/0, four);
    store.execute(alice, kv::Append{store.key(0), "1,"});

    store.crash(servers_of(three));
    store.crash(servers_of(seven));

    log_step(
        "a call times out while its shard gets a new owner, and then the controllers crash, too");
    const std::size_t stuck = store.call(alice, kv::Append{store.key(1), "2,"});
    world.run_for(1s);
    store.execute(admin, Move{Shard{1}, seven});
    world.run_for(2s);
    store.crash(controllers);
    store.crash(servers_of(one));
    world.run_for(3s);

    store.wait_for(store.call(alice, kv::Get{store.key(0)}), "its group is up" + cite("5h.7"));
    EXPECT_TRUE(store.has_ended(stuck)) << "a call must end within request_timeout" << cite("5h.2");
  });
}

GRADED_TEST(Moves, WhileClientsWrite, 2,
            "a call waits only while its own shard is moving, however quickly the map changes" +
                cite("5h.8")) {
  simulate({.runs = 24}, [](World& world) {
    Store store(world, six_shards);
    append_to_each_shard(store, alice, "0,");

    store.listen([&](std::size_t index) {
      const Calls::Call& call = store.calls()[index];
      if (!call.end || call.node == admin) return;
      const Shard shard = shard_of(store.map(), keys_of(call.what).front());
      const Duration latency =
          call.ended_at - std::max(call.at, store.ownership().served_since(shard));
      constexpr Duration max_latency = 2s;  // as 5h.8 allows
      if (latency <= max_latency) return;
      world.fail(
          "a call waits only for its shard",
          fmt::format("{} takes {}, although shard {} is served all that time",
                      to_string(call.what), codec::duration_text(latency), slots::number(shard)) +
              cite("5h.8"));
    });

    schedule_calls(store, /*interval=*/20ms, /*time=*/4s,
                   [&store, count = 0](grading::Random& random) mutable {
                     const std::string key = store.key(
                         static_cast<std::uint32_t>(random.below(six_shards.owners.size())));
                     if (random.below(3) == 0) return Operation(kv::Get{key});
                     return Operation(kv::Append{key, fmt::format("{},", ++count)});
                   });

    // The map changes at a leisurely pace at first, and then faster than shards can move.
    schedule_map_changes(store, /*interval=*/500ms, /*time=*/3s);
    world.run_for(3s);
    schedule_map_changes(store, /*interval=*/40ms, /*time=*/240ms);
    world.run_for(1s);
    store.finish();
  });
}

}  // namespace
}  // namespace octet::shards::grader
