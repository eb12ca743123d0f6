#include "graders/harness/graded_test.h"
#include "graders/harness/random.h"
#include "graders/stage6-mapreduce/lineage/executors.h"

/// Executors are lost, with all of their partitions.
namespace octet::lineage::grader {
namespace {

/// file -> words -> (wide) counts -> sorted
DatasetId declare_word_count(Executors& executors, std::uint32_t partitions, bool checkpoint) {
  const DatasetId file = executors.declare({.partitions = partitions});
  const DatasetId words = executors.declare({.partitions = partitions, .parents = {{file}}});
  const DatasetId counts = executors.declare({.partitions = partitions,
                                              .parents = {{.parent = words, .is_wide = true}},
                                              .is_checkpointed = checkpoint});
  return executors.declare({.partitions = partitions, .parents = {{counts}}});
}

GRADED_TEST(Lineage, OnlyWhatIsLostRunsAgain, 3,
            "after a loss, exactly those partitions are computed again that are lost and needed "
            "(6c.4)") {
  simulate({.options = limited, .runs = 5}, [](World& world) {
    Executors executors(world, 4);
    const DatasetId result = declare_word_count(executors, 8, false);
    executors.collect(result);
    executors.expect_collected();
    for (const ExecutorId id : executors.ids()) {
      executors.lose(id);
      world.run_for(5s);
      executors.collect(result);
      executors.expect_collected();
      executors.join(id);
    }
    EXPECT_GT(executors.attempts(), 4U * 8) << "lost partitions must be computed again";
    executors.expect_all_used();
  });
}

GRADED_TEST(Lineage, CheckpointsSurvive, 1,
            "a dataset with a checkpoint is never computed again, and neither is what came before "
            "it (6c.4)") {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Executors executors(world, 3);
    const DatasetId result = declare_word_count(executors, 6, true);
    executors.collect(result);
    executors.expect_collected();
    for (const ExecutorId id : executors.ids()) executors.lose(id);
    world.run_for(5s);
    executors.collect(result);
    executors.join(executors.ids()[0]);
    executors.expect_collected();
    EXPECT_EQ(executors.attempts(), 4U * 6 + 6) << "partitions were needed in both runs (6c.4)";
    const DatasetId saved = executors.declare({.is_checkpointed = true});
    executors.collect(saved);
    executors.expect_collected();
    executors.lose(executors.ids()[0]);
    world.run_for(5s);
    executors.collect(saved);  // this needs no executor
    executors.expect_collected();
  });
}

GRADED_TEST(
    Lineage, AnExecutorIsLostInTheMiddle, 2,
    "a dataset is computed although executors are lost in the middle, and the driver learns "
    "of it late (6c.5)") {
  for (Duration moment = 500ms; moment < 10s; moment += 1s) {
    for (const Duration report_delay : {Duration(10ms), Duration(3s)}) {
      simulate({.options = limited}, [=](World& world) {
        Executors executors(world, 3);
        executors.collect(declare_word_count(executors, 6, false));
        world.run_for(moment);
        executors.lose(executors.ids()[1], report_delay);
        executors.expect_collected();
        executors.expect_all_used();
      });
    }
  }
}

/// The driver learns of the loss after 1 second, and of all results after 2 seconds.
GRADED_TEST(
    Lineage, LateResults, 2,
    "results of a lost executor do not count, and an old report of a missing input does not "
    "touch the new copy (6c.6)") {
  for (Duration moment = 500ms; moment < 15s; moment += 500ms) {
    simulate({.options = limited}, [=](World& world) {
      Executors executors(world, 3);
      executors.delay_results(2s);
      const DatasetId file = executors.declare({.partitions = 12});
      executors.collect(executors.declare({.partitions = 12, .parents = {{file}}}));
      executors.collect(
          executors.declare({.partitions = 12, .parents = {{.parent = file, .is_wide = true}}}));
      world.run_for(moment);
      const ExecutorId lost = executors.ids()[1];
      executors.lose(lost, 1s);
      world.run_for(1s);
      executors.join(lost);
      executors.expect_collected();
    });
  }
}

GRADED_TEST(Lineage, NondeterministicData, 1,
            "a collected dataset is never computed from two versions of one partition (6c.7)") {
  for (const bool checkpoint : {false, true}) {
    simulate({.options = limited, .runs = 10}, [=](World& world) {
      Executors executors(world, 4);
      const DatasetId file = executors.declare({.partitions = 8});
      const DatasetId sample =
          executors.declare({.partitions = 8, .parents = {{file}}, .is_nondeterministic = true});
      const DatasetId groups = executors.declare({.partitions = 8,
                                                  .parents = {{.parent = sample, .is_wide = true}},
                                                  .is_checkpointed = checkpoint});
      const DatasetId result = executors.declare({.partitions = 8, .parents = {{groups}}});
      const DatasetId other = executors.declare({.partitions = 2, .parents = {{groups}}});
      for (const Duration moment : {Duration(3s), Duration(60s)}) {
        for (const ExecutorId id : executors.ids()) {
          executors.collect(result);
          executors.collect(other);
          world.run_for(moment);
          executors.lose(id);
          world.run_for(1s);
          executors.join(id);
        }
      }
      executors.collect(result);
      executors.expect_collected();
    });
  }
}

/// A dataset with one or two parents among the earlier ones.
Declare random_dataset(grading::Random& random, const std::vector<DatasetId>& earlier) {
  Declare dataset{.partitions = static_cast<std::uint32_t>(1 + random.below(6))};
  for (std::uint64_t parents = earlier.empty() ? 0 : 1 + random.below(2); parents > 0; --parents) {
    dataset.parents.push_back({.parent = earlier[random.below(earlier.size())],
                               .is_wide = random.below(3) == 0,
                               .first = static_cast<std::uint32_t>(random.below(3))});
  }
  dataset.is_checkpointed = random.below(5) == 0;
  return dataset;
}

/// The program collects datasets again and again, and each loss takes only a few partitions.
void collect_between_losses(World& world, bool nondeterministic) {
  grading::Random random(world.seed(), "losses");
  Executors executors(world, 2 + random.below(5));
  std::vector<DatasetId> datasets;
  while (datasets.size() < 6) {
    Declare dataset = random_dataset(random, datasets);
    dataset.is_nondeterministic = nondeterministic && datasets.size() < 3 && random.below(2) == 0;
    datasets.push_back(executors.declare(dataset));
  }
  for (int i = 0; i < 10; ++i) {
    const ExecutorId lost = executors.ids()[random.below(executors.ids().size())];
    const Duration report_delay = 1ms + random.below(3'000) * 1ms;
    executors.lose(lost, report_delay);
    world.at(world.now() + report_delay + 1ms, [&executors, lost] { executors.join(lost); });
    for (int requests = 0; requests < 3; ++requests) {
      world.run_for(1s + random.below(1'000) * 1ms);
      executors.collect(datasets[random.below(datasets.size())]);
      if (random.below(2) == 0) executors.expect_collected();
    }
    world.run_for(1s);
  }
  executors.expect_collected();
}

GRADED_TEST(Lineage, RandomGraphs, 1,
            "datasets of any form are computed while executors come and go (6c.1 to 6c.7)") {
  // The program goes on declaring, results are late, and two executors are lost at a time.
  for (const bool nondeterministic : {false, true}) {
    simulate({.options = limited, .runs = 100}, [=](World& world) {
      grading::Random random(world.seed(), "growing graph");
      Executors executors(world, 3);
      executors.delay_results(1ms + random.below(2'000) * 1ms);
      std::vector<DatasetId> datasets;
      for (int i = 0; i < 8; ++i) {
        Declare dataset = random_dataset(random, datasets);
        dataset.is_nondeterministic = nondeterministic && random.below(2) == 0;
        datasets.push_back(executors.declare(dataset));
        executors.collect(datasets.back());
        world.run_for(random.below(8'000) * 1ms);
        std::vector<ExecutorId> lost = executors.ids();
        grading::shuffle(lost, random);
        lost.resize(1 + random.below(2));
        for (const ExecutorId id : lost) executors.lose(id, random.below(2'000) * 1ms);
        world.run_for(2s);
        for (const ExecutorId id : lost) executors.join(id);
      }
      executors.expect_collected();
    });
    simulate({.options = limited, .runs = nondeterministic ? 200U : 60U},
             [=](World& world) { collect_between_losses(world, nondeterministic); });
  }
}

}  // namespace
}  // namespace octet::lineage::grader
