#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/stage6-mapreduce/lineage/executors.h"

/// Tests in which executors crash and lose their partitions.
namespace octet::lineage::grader {
namespace {

using grading::one_in;
using grading::one_of;

constexpr std::uint32_t datasets_in_word_count = 4;

/// Declares the chain file -> words -> counts -> sorted, in which only `counts` has a wide
/// dependency, and returns the last dataset.
DatasetId declare_word_count(Executors& executors, std::uint32_t partitions, bool checkpoint) {
  const DatasetId file = executors.declare({.partitions = partitions});
  const DatasetId words = executors.declare({.partitions = partitions, .parents = {{file}}});
  const DatasetId counts = executors.declare({.partitions = partitions,
                                              .parents = {{.parent = words, .is_wide = true}},
                                              .is_checkpointed = checkpoint});
  return executors.declare({.partitions = partitions, .parents = {{counts}}});
}

GRADED_TEST(Lineage, OnlyWhatIsLostRunsAgain, 9,
            "after a loss, the driver recomputes exactly the lost partitions that are needed" +
                cite("6c.4")) {
  simulate({.options = limited, .runs = 5}, [](World& world) {
    Executors executors(world, /*count=*/4);
    constexpr std::uint32_t partitions = 8;
    const DatasetId result = declare_word_count(executors, partitions, /*checkpoint=*/false);
    executors.collect(result);
    executors.expect_collected();

    for (const ExecutorId id : executors.ids()) {
      executors.lose(id);
      world.run_for(5s);
      executors.collect(result);
      executors.expect_collected();
      executors.join(id);
    }

    EXPECT_GT(executors.attempts(), datasets_in_word_count * partitions)
        << "lost partitions must be computed again" << cite("6c.4");
    executors.expect_all_used();
  });
}

GRADED_TEST(Lineage, CheckpointsSurvive, 4,
            "neither a checkpointed dataset nor its ancestors are recomputed" + cite("6c.4")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Executors executors(world, /*count=*/3);
    constexpr std::uint32_t partitions = 6;
    const DatasetId result = declare_word_count(executors, partitions, /*checkpoint=*/true);
    executors.collect(result);
    executors.expect_collected();

    for (const ExecutorId id : executors.ids()) executors.lose(id);
    world.run_for(5s);
    executors.collect(result);
    executors.join(executors.ids()[0]);
    executors.expect_collected();

    EXPECT_EQ(executors.attempts(), datasets_in_word_count * partitions + partitions)
        << "only the 6 partitions after the checkpoint must be computed a second time"
        << cite("6c.4");
  });
}

GRADED_TEST(Lineage, ACheckpointNeedsNoExecutor, 1,
            "a checkpointed dataset can be collected while no executor is up" +
                cite("6c.2", "6c.4")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Executors executors(world, /*count=*/1);
    const DatasetId saved = executors.declare({.is_checkpointed = true});
    executors.collect(saved);
    executors.expect_collected();
    executors.lose(executors.ids()[0]);
    world.run_for(5s);
    executors.collect(saved);
    executors.expect_collected();
  });
}

/// Losses are reported after 1 second but results after 2, which allows Lost to overtake Computed.
GRADED_TEST(Lineage, LateResults, 2, "results from a lost executor are ignored" + cite("6c.6")) {
  for (Duration moment = 500ms; moment < 15s; moment += 500ms) {
    simulate({.options = limited}, [=](World& world) {
      Executors executors(world, /*count=*/3);
      executors.allow_waste();
      executors.delay_results(2s);

      const DatasetId file = executors.declare({.partitions = 12});
      executors.collect(executors.declare({.partitions = 12, .parents = {{file}}}));
      executors.collect(
          executors.declare({.partitions = 12, .parents = {{.parent = file, .is_wide = true}}}));
      world.run_for(moment);

      const ExecutorId lost = executors.ids()[1];
      executors.lose(lost, /*report_delay=*/1s);
      world.run_for(1s);
      executors.join(lost);
      executors.expect_collected();
    });
  }
}

/// Returns a dataset with up to three parents chosen from `earlier`.
Declare random_dataset(grading::Random& random, const std::vector<DatasetId>& earlier) {
  Declare dataset{.partitions = static_cast<std::uint32_t>(1 + random.below(6))};
  for (int parents = earlier.empty() ? 0 : one_of<int>(random, {0, 1, 1, 1, 2, 2, 3}); parents > 0;
       --parents) {
    dataset.parents.push_back({.parent = earlier[random.below(earlier.size())],
                               .is_wide = random.below(3) == 0,
                               .first = static_cast<std::uint32_t>(random.below(3))});
  }
  dataset.is_checkpointed = random.below(5) == 0;
  return dataset;
}

enum class Focus : std::uint8_t { results, cost, nondeterminism };

/// Since executors aren't simulated nodes, we inject their faults as workload operations.
void run_random_program(World& world, Focus focus) {
  Random sizes(world.seed(), "program");
  Random ids(world.seed(), "ids");

  // Some runs use the extreme ids. Dataset ids rise by 3, so the eighth can be the highest
  // possible.
  const auto first_executor = one_of<ExecutorId>(ids, {4, 4, 0, ~0U});
  const auto first_dataset = one_of<DatasetId>(ids, {7, 7, 0, ~0U - 21});
  Executors executors(world, 1 + sizes.below(6), {first_executor, first_dataset});
  if (focus != Focus::cost) executors.allow_waste();

  std::vector<DatasetId> datasets;
  const auto declare = [&](NodeId, Random& random) {
    Declare dataset = random_dataset(random, datasets);
    dataset.is_nondeterministic =
        focus == Focus::nondeterminism && one_in(random, 1 + datasets.size());
    if (datasets.size() < 8) datasets.push_back(executors.declare(dataset));
  };
  const auto collect = [&](NodeId, Random& random) { executors.collect(one_of(random, datasets)); };

  const auto lose = [&](NodeId, Random& random) {
    const ExecutorId id = one_of(random, executors.ids());
    if (!executors.is_up(id)) return;
    const auto delay = one_of<Duration>(random, {1ms, 500ms, 3s});
    executors.lose(id, delay);
    if (id != executors.ids().back() && one_in(random, 10)) return;  // a permanent failure
    const Duration back = world.now() + delay + one_of<Duration>(random, {1ms, 2s});
    world.at(back, [&executors, id] { executors.join(id); });
  };

  const auto delay_results = [&](NodeId, Random& random) {
    executors.delay_results(one_of<Duration>(random, {1ms, 1ms, 700ms, 2s, 4s}));
  };

  for (int i = 0; i < 4; ++i) declare(driver, sizes);
  executors.collect(datasets.back());
  grading::run_nemesis(world, {.nodes = {driver},
                               .timeout = 3s,
                               .turns = 15,
                               .faults = {},
                               .workload = {collect, collect, declare, lose, lose, delay_results}});

  world.run_for(1min);  // let executors rejoin and finish abandoned attempts
  executors.expect_collected();

  if (focus != Focus::cost || !one_in(sizes, 4)) return;
  world.run_for(1000h);  // neither idle time nor slow results justify repeating work
  executors.delay_results(50h);
  collect(driver, sizes);
  executors.expect_collected();
}

GRADED_TEST(Lineage, RandomGraphs, 2,
            "graphs of any shape are computed while executors come and go" +
                cite("6c.2", "6c.5", "6c.6")) {
  grading::expect_marks({"a result arrives after Lost", "Missing arrives when the input is back"});
  simulate({.options = limited, .runs = 600}, run_random_program, Focus::results);
}

GRADED_TEST(Lineage, NothingIsWasted, 4,
            "despite late and stale reports, the driver computes only what is missing and needed" +
                cite("6c.1", "6c.4", "6c.6")) {
  simulate({.options = limited, .runs = 300}, run_random_program, Focus::cost);
}

GRADED_TEST(Lineage, NondeterministicData, 1,
            "a collected dataset is never computed from two versions of one partition" +
                cite("6c.7")) {
  simulate({.options = limited, .runs = 500}, run_random_program, Focus::nondeterminism);
}

}  // namespace
}  // namespace octet::lineage::grader
