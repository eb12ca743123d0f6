#include "graders/stage3-partitioning/quorums/store_load.h"

/// Requests during storms of faults.
namespace octet::store::trial {
namespace {

const sim::WorldOptions stormy{
    .network = {.loss = 30'000, .duplication = 30'000, .long_delay = 5'000, .longest_delay = 3s},
    .max_events = 1'000'000};

void ask_in_storms(const Setup& setup, std::uint64_t runs) {
  const sim::Storm storm{.nodes = nodes_of_size(5),
                         .begin = 500ms,
                         .end = 6s,
                         .longest = 1500ms,
                         .crashes = 4,
                         .torn_handlers = 4,
                         .cuts = 4,
                         .partitions = 3,
                         .slow_disks = 2};
  std::size_t done = 0;
  simulate({.options = stormy, .storm = storm, .runs = runs}, [&](World& world) {
    StoreCluster store(world, setup);
    keep_asking(store, 30ms, 6s);
    world.run_for(7s);
    store.wait_for_all();
    done += store.done();
    if (!setup.sloppy) expect_all_is_there(store);
  });
  EXPECT_GT(done, runs * 40U)
      << "too few requests succeeded in these storms for the test to mean anything (3e.6)";
}

GRADED_TEST(Quorums, StrictWhateverIsBroken, 1,
            "with strict quorums reads show what was Stored and not replaced, despite crashes and "
            "message loss (3e.1 to 3e.4)") {
  ask_in_storms({.nodes = 5, .partitions = 3, .copies = 3}, 4);
  ask_in_storms({.nodes = 5, .copies = 5, .reads = 3, .writes = 3}, 2);
}

GRADED_TEST(Quorums, SloppyWhateverIsBroken, 1,
            "with sloppy quorums reads show only written values, and no value beside one that "
            "replaced it (3e.2, 3e.4)") {
  ask_in_storms({.nodes = 5, .partitions = 3, .copies = 3, .sloppy = true}, 4);
}

}  // namespace
}  // namespace octet::store::trial
