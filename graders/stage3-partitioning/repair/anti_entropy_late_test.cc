#include "graders/stage3-partitioning/repair/repairs.h"

/// Tests that anti-entropy never undoes a newer write or a deletion.
namespace octet::store::grader {
namespace {

/// How a replica misses a deletion and returns much later. With `without_last`, it loses its last
/// log record, and with `to_one`, just one other replica is up when it returns.
enum class Recovery { crashed, crashed_later, cut_off, without_last, to_one };

void miss_a_deletion(World& world, Recovery how, Duration repair_interval) {
  StoreCluster store(world, {.nodes = 4, .repair_interval = repair_interval});
  const auto owners = store.owners("x");
  store.write(owners[0], "x", "1");
  store.write(owners[0], "y", "1");
  wait_until_equal(store);

  // The last owner misses the deletion.
  if (how == Recovery::cut_off || how == Recovery::crashed_later) world.isolate(owners[2]);
  if (how == Recovery::crashed || how == Recovery::to_one) world.crash(owners[2]);
  store.replace(owners[0], "x", std::nullopt);
  world.run_for(store.request_bound());
  expect_to_stay(store, {owners[0], owners[1]}, "x", {});

  const Duration long_absence = 60 * store.config().repair_interval;

  // Much later, the other owners restart, which tempts them to forget the deleted key.
  if (how == Recovery::without_last) world.crash(owners[2]);
  if (how == Recovery::to_one) world.crash(owners[1]);
  world.run_for(long_absence);
  if (how == Recovery::crashed_later) world.crash(owners[2]);
  world.crash(owners[0]);
  world.restart(owners[0]);
  if (how != Recovery::to_one) {
    world.crash(owners[1]);
    world.restart(owners[1]);
  }
  world.run_for(long_absence);
  world.heal();

  // The last owner returns with the old value.
  if (how == Recovery::without_last) world.restart_without_last(owners[2], /*records=*/1);
  if (!world.is_up(owners[2])) world.restart(owners[2]);
  world.run_for(store.repair_bound());
  if (how == Recovery::to_one) world.restart(owners[1]);

  wait_until_equal(store);
  EXPECT_EQ(local_values(store, owners[2], "y"), Values{"1"})
      << "\"y\" was never deleted, so the replica must have it" << cite("3f.1");
}

GRADED_TEST(AntiEntropy, DeletedKeysStayDeleted, 3,
            "a replica that missed a deletion learns of it and never resurrects the key, however "
            "long it was away" +
                cite("3f.4")) {
  for (const Recovery how : {Recovery::crashed, Recovery::crashed_later, Recovery::cut_off,
                             Recovery::without_last, Recovery::to_one}) {
    simulate({}, miss_a_deletion, how, /*repair_interval=*/1s);
  }
  simulate({}, miss_a_deletion, Recovery::cut_off, /*repair_interval=*/2h);  // away for ten days
}

GRADED_TEST(AntiEntropy, DeletionsOutliveManyRestarts, 1,
            "a deleted key stays deleted even if its writer restarted a hundred times while a "
            "replica was away" +
                cite("3e.3", "3f.4")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 3});
    const auto owners = store.owners("x");
    store.write(owners[0], "x", "1");
    wait_until_equal(store);

    world.isolate(owners[2]);
    for (int incarnation = 0; incarnation < 100; ++incarnation) {
      store.replace(owners[0], "x", "of life " + std::to_string(incarnation));
      world.crash(owners[0]);
      world.restart(owners[0]);
    }
    store.replace(owners[0], "x", std::nullopt);
    expect_to_stay(store, {owners[0]}, "x", {});

    world.heal();
    world.run_for(store.repair_bound());
    wait_until_equal(store);
  });
}

/// Delays repair messages by 20 s, during which the values that they carry become obsolete.
GRADED_TEST(
    AntiEntropy, LateMessagesChangeNothing, 2,
    "delayed messages from an earlier comparison never overwrite a newer or concurrent value" +
        cite("3f.1")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.reads = 1, .writes = 1});
    const auto nodes = store.nodes();

    world.isolate(nodes[2]);
    for (const std::string key : {"replaced", "deleted", "both"}) {
      store.write(nodes[0], key, "OLD");
      store.write(nodes[2], key, "OLD too");
    }

    world.run_for(store.request_bound());
    world.heal();
    world.delay(containing("OLD"), 20s);
    world.run_for(3 * store.config().repair_interval);
    world.heal();  // repairs are now in flight
    wait_until_equal(store);

    store.replace(nodes[0], "replaced", "new");
    store.replace(nodes[0], "deleted", std::nullopt);
    store.write(nodes[2], "both", "mine");
    wait_until_equal(store);
    expect_to_stay(store, nodes, "deleted", {});
    expect_to_stay(store, nodes, "replaced", {"new"});

    world.run_for(20s);
    wait_until_equal(store);
    EXPECT_EQ(local_values(store, nodes[0], "both"), (Values{"OLD", "OLD too", "mine"}))
        << "a late repair must keep all concurrent values" << cite("3f.1");
  });
}

}  // namespace
}  // namespace octet::store::grader
