#include "graders/stage5-membership/shards/scenarios.h"

/// Part 5h: start with this file, in which shards don't move, and continue with moves
/// (moves_test.cc), moves during faults (moves_faults_test.cc) and controller failures
/// (shard_controllers_test.cc). In every test, Store checks the results and views.
namespace octet::shards::grader {
namespace {

GRADED_TEST(Groups, EachServesItsOwnShards, 3,
            "each group executes the calls for its own shards without depending on any other node" +
                cite("5h.1", "5h.7")) {
  simulate({}, [](World& world) {
    Store store(world);
    const std::vector<std::string> keys = {store.key(0), store.key(1), store.key(2),
                                           store.key(3), "",           std::string("\0\xff", 2)};

    for (const std::string& key : keys) {
      store.execute(alice, kv::Put{key, "1"});
      store.call(bob, kv::Append{key, std::string("2\0", 2)});
      store.call(bob, kv::Cas{key, "1", "3"});
      store.call(alice, kv::Cas{key, "none", "4"});
      store.call(alice, kv::Get{key});
      store.wait_for_all();
    }

    store.wait_for_moves();

    log_step("group 3 and the controllers crash");
    store.crash(servers_of(three));
    store.crash(controllers);
    store.call(alice, kv::Append{store.key(1), "5"});
    store.wait_for(store.call(alice, kv::Append{store.key(0), "6"}),
                   "its group is up" + cite("5h.7"));

    store.restart(servers_of(one));
    store.wait_for(store.call(bob, kv::Get{store.key(0)}), "its group is up again" + cite("5h.7"));
    store.finish();
  });
}

GRADED_TEST(Groups, ACallTakesEffectOnce, 2,
            "a call takes effect at most once and ends in time, despite retries, late messages and "
            "client restarts" +
                cite("5h.1", "5h.2")) {
  simulate({}, [](World& world) {
    constexpr Duration request_timeout = 10'050ms;
    Store store(world, {.request_timeout = request_timeout});
    const std::string key = store.key(0);

    replay_after(world, 2s);
    for (const char* value : {"1,", "2,", "3,"}) {
      store.execute(alice, kv::Append{key, value});
      store.execute(alice, kv::Get{key});
      store.restart({alice});
    }

    log_step("a response to the client's previous incarnation arrives in its next one");
    world.delay([](const Envelope& message) { return message.to == alice; }, 300ms);
    store.call(alice, kv::Get{key});
    world.run_for(200ms);
    store.restart({alice});
    store.execute(bob, kv::Append{key, "4,"});
    store.execute(alice, kv::Get{key});

    log_step("a later call overtakes an earlier one");
    world.heal();
    world.isolate(alice);
    store.call(alice, kv::Append{key, "5,"});
    world.run_for(20ms);
    world.heal();
    store.call(alice, kv::Append{key, "6,"});
    store.wait_for_all();

    drop_replies_to(world, bob);
    const std::size_t unanswered = store.call(bob, kv::Append{key, "7,"});
    world.run_for(request_timeout + 50ms);
    ASSERT_TRUE(store.has_ended(unanswered))
        << "a call must end within request_timeout" << cite("5h.2");
    store.finish();
  });
}

GRADED_TEST(Groups, NoStaleReads, 1,
            "a deposed leader never returns a stale value" + cite("5h.1")) {
  for (const bool writes_too : {false, true}) {
    simulate({}, [&](World& world) {
      Store store(world);
      const std::string key = store.key(0);

      store.execute(alice, kv::Put{key, "old"});
      const NodeId leader = store.leader_of(servers_of(one));

      // Duplicates of old replies keep CheckQuorum from deposing the isolated leader.
      world.duplicate([=](const Envelope& sent) { return sent.to == leader; }, 4s);
      world.run_for(4s);
      const auto is_isolated = [=](NodeId id) { return id == leader || id == alice; };
      world.drop(
          [=](const Envelope& sent) { return is_isolated(sent.from) != is_isolated(sent.to); });

      if (writes_too) store.call(alice, kv::Append{key, ", late"});
      store.execute(bob, kv::Put{key, "new"});
      store.call(alice, kv::Get{key});
      world.run_for(1s);
      store.finish();
    });
  }
}

}  // namespace
}  // namespace octet::shards::grader
