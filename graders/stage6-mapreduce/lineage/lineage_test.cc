// Part 6c: a driver computes datasets and recomputes lost partitions. This file tests scheduling
// without faults, lineage_lost_test.cc crashes executors, and executors.h checks that no partition
// is computed too early or twice.

#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/lineage/executors.h"

namespace octet::lineage::grader {
namespace {

/// Collects a file, and then a graph with a narrow dependency, a union and a wide dependency.
void collect_small_graph(Executors& executors) {
  const DatasetId file = executors.declare({.partitions = 12});
  executors.collect(file);
  executors.expect_collected();

  const DatasetId mapped = executors.declare({.partitions = 12, .parents = {{file}}});
  const DatasetId other = executors.declare({.partitions = 5});
  const DatasetId both =
      executors.declare({.partitions = 17, .parents = {{mapped}, {.parent = other, .first = 12}}});
  const DatasetId sorted =
      executors.declare({.partitions = 60, .parents = {{.parent = both, .is_wide = true}}});
  executors.collect(sorted);
  executors.expect_collected();
}

GRADED_TEST(Lineage, ParentsFirst, 1,
            "each partition is computed after its inputs" + cite("6c.2")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Executors executors(world, /*count=*/4);
    executors.allow_waste();
    collect_small_graph(executors);
  });
}

GRADED_TEST(Lineage, AllExecutorsWork, 1,
            "the driver spreads partitions across all executors, including one that joins later" +
                cite("6c.3")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Executors executors(world, /*count=*/4);
    executors.allow_waste();
    collect_small_graph(executors);

    for (const ExecutorId id : executors.ids()) {
      EXPECT_LE(executors.attempts_at(id), executors.attempts() / 2)
          << "at most half of the partitions may be computed at executor " << id
          << ", because there are four executors" << cite("6c.3");
      EXPECT_GT(executors.attempts_at(id), 0U)
          << "executor " << id << " must take part" << cite("6c.3");
    }

    executors.join(0);
    executors.collect(executors.declare({.partitions = 100}));
    executors.expect_collected();
    EXPECT_GT(executors.attempts_at(0), 0U)
        << "executor 0 has joined later, and must get some of 100 new partitions" << cite("6c.3");
  });
}

GRADED_TEST(Lineage, LazyEvaluation, 1,
            "the driver computes nothing until a dataset is collected, and then only what that "
            "dataset needs" +
                cite("6c.1")) {
  simulate({.options = limited}, [](World& world) {
    Executors executors(world, /*count=*/3);
    const DatasetId file = executors.declare({.partitions = 6});
    const DatasetId part = executors.declare({.partitions = 2, .parents = {{file}}});
    executors.declare({.partitions = 6, .parents = {{.parent = part, .is_wide = true}}});
    world.run_for(20s);
    EXPECT_EQ(executors.attempts(), 0U)
        << "partitions were computed, although no dataset was collected" << cite("6c.1");

    for (int i = 0; i < 3; ++i) {
      executors.collect(part);
      executors.expect_collected();
    }
    EXPECT_EQ(executors.attempts(), 4U)
        << "the driver must compute exactly the two requested partitions and their two inputs"
        << cite("6c.4");
  });
}

/// Stacks 40 diamonds, each of which doubles the number of paths from the last dataset to the
/// first.
GRADED_TEST(Lineage, Diamonds, 1,
            "a partition that several others depend on is computed once, even in a long lineage" +
                cite("6c.4")) {
  simulate({.options = limited}, [](World& world) {
    Executors executors(world, /*count=*/3);
    DatasetId last = executors.declare({.partitions = 2});
    std::size_t partitions = 2;
    for (int level = 0; level < 40; ++level) {
      const DatasetId left = executors.declare({.partitions = 2, .parents = {{last}}});
      const DatasetId right = executors.declare({.partitions = 2, .parents = {{last}}});
      last = executors.declare({.partitions = 2, .parents = {{left}, {right}}});
      partitions += 6;
    }

    executors.collect(last);
    executors.expect_collected();
    EXPECT_EQ(executors.attempts(), partitions)
        << "the driver must compute each partition once" << cite("6c.4");
  });
}

}  // namespace
}  // namespace octet::lineage::grader
