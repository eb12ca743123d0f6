#include "graders/stage5-membership/shards/scenarios.h"

/// The controllers fail while they change the map.
namespace octet::shards::grader {
namespace {

GRADED_TEST(Controllers, Failover, 1,
            "a controller that dies or wakes up late leaves no change half done, and undoes none "
            "(5h.3, 5h.4, 5h.9)") {
  const Layout layout = {.owners = {one, three}};
  for (const bool wakes_up : {false, true}) {
    at_each_step(6, layout, [&](Store& store, const auto& reach_step) {
      World& world = store.world();
      store.execute(alice, kv::Append{store.key(0), "1,"});
      const std::size_t change = store.call(admin, Move{Shard{0}, three});
      reach_step();
      const NodeId first = store.leader_of(controllers);
      wakes_up ? world.pause(first) : world.crash(first);
      store.wait_for(change, "two of three controllers are up (5h.9)");
      store.wait_for_moves();
      store.execute(alice, kv::Append{store.key(0), "2,"});
      store.move(0, four);
      store.execute(alice, kv::Append{store.key(0), "3,"});
      world.resume(first).run_for(500ms);
      store.finish();
    });
  }
  simulate({}, [&](World& world) {
    Store store(world, layout);
    log_step("a change is retried while another client changes the map again");
    drop_replies_to(world, bob);
    store.call(bob, Move{Shard{0}, three});
    world.run_for(1s).heal().isolate(bob);
    for (const Group to : {four, one, four, one, four}) store.execute(admin, Move{Shard{0}, to});
    store.restart(controllers);
    store.finish();
    store.move(1, one);
  });
}

}  // namespace
}  // namespace octet::shards::grader
