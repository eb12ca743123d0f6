#include <fmt/format.h>

#include "graders/stage3-partitioning/quorums/store_load.h"
#include "graders/stage3-partitioning/repair/repairs.h"

/// Repair after storms of faults.
namespace octet::store::trial {
namespace {

const sim::WorldOptions stormy{
    .network = {.loss = 30'000, .duplication = 50'000, .long_delay = 20'000, .longest_delay = 5s},
    .max_events = 1'000'000};

const sim::Storm storm{.nodes = nodes_of_size(5),
                       .begin = 500ms,
                       .end = 6s,
                       .longest = 3s,
                       .crashes = 5,
                       .torn_handlers = 5,
                       .cuts = 4,
                       .partitions = 3,
                       .slow_disks = 2};

/// Checks one copy of each key, since all copies are equal.
void expect_all_is_whole(const StoreCluster& store) {
  for (const std::string& key : keys_of_load) {
    const Values values = held(store, store.owners(key).front(), key);
    const std::string wrong = store.rules().whole(key, values);
    if (!wrong.empty()) fail(fmt::format("after all repairs a copy is wrong: {} (3f.4)", wrong));
  }
}

void repair_after_storms(const Setup& setup) {
  constexpr std::uint64_t runs = 4;
  std::size_t done = 0;
  simulate({.options = stormy, .storm = storm, .runs = runs}, [&](World& world) {
    StoreCluster store(world, setup);
    keep_asking(store, 40ms, 6s);
    world.run_for(7s);
    store.wait_for_all();
    done += store.done();
    wait_until_given_away(store);
    wait_until_equal(store);
    world.run_for(5s);  // messages of the storm that are still delayed
    wait_until_equal(store);
    expect_all_is_whole(store);
  });
  EXPECT_GT(done, runs * 30U) << "too few requests succeeded for the test to mean anything (3e.6)";
}

GRADED_TEST(AntiEntropy, WhateverIsBroken, 1,
            "after a storm, copies become equal and hold all that was Stored and not replaced "
            "(3f.1 to 3f.4)") {
  for (const bool sloppy : {false, true}) {
    repair_after_storms({.nodes = 5, .partitions = 5, .copies = 3, .sloppy = sloppy});
  }
}

}  // namespace
}  // namespace octet::store::trial
