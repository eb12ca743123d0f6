#include "graders/stage5-membership/shards/scenarios.h"

/// Tests in which controllers fail during a change of the map.
namespace octet::shards::grader {
namespace {

const Layout two_owners = {.owners = {one, three}};

GRADED_TEST(
    Controllers, Failover, 2,
    "a controller that crashes or resumes late neither leaves a change half done nor undoes one" +
        cite("5h.3", "5h.4", "5h.9")) {
  for (const bool wakes_up : {false, true}) {
    at_each_step(/*steps=*/6, two_owners, [&](Store& store, const auto& reach_step) {
      World& world = store.world();
      store.execute(alice, kv::Append{store.key(0), "1,"});
      const std::size_t change = store.call(admin, Move{Shard{0}, three});

      reach_step();
      const NodeId first = store.leader_of(controllers);
      if (wakes_up) {
        world.pause(first);
      } else {
        world.crash(first);
      }

      store.wait_for(change, "two of three controllers are up" + cite("5h.9"));
      store.wait_for_moves();
      store.execute(alice, kv::Append{store.key(0), "2,"});
      store.move(/*shard=*/0, four);
      store.execute(alice, kv::Append{store.key(0), "3,"});

      world.resume(first);
      world.run_for(500ms);
      store.finish();
    });
  }
}

GRADED_TEST(
    Controllers, ARetriedChangeTakesEffectOnce, 1,
    "a retried change of the map takes effect once, even after later changes and a restart" +
        cite("5h.3")) {
  simulate({}, [](World& world) {
    Store store(world, two_owners);

    log_step("a change is retried while another client changes the map again");
    drop_replies_to(world, bob);
    store.call(bob, Move{Shard{0}, three});
    world.run_for(1s);
    world.heal();
    world.isolate(bob);

    for (const Group to : {four, one, four, one, four}) store.execute(admin, Move{Shard{0}, to});
    store.restart(controllers);
    store.finish();
    store.move(/*shard=*/1, one);
  });
}

}  // namespace
}  // namespace octet::shards::grader
