#include "runtime/minimize/minimize.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <numeric>
#include <set>

#include "runtime/examples/ping.h"
#include "runtime/examples/simulations.h"
#include "runtime/minimize/ddmin.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet {
namespace {

using namespace std::chrono_literals;

TEST(Ddmin, LeavesWhatIsNeededAndNothingElse) {
  std::vector<int> all(100);
  std::iota(all.begin(), all.end(), 0);
  for (const std::vector<int>& needed :
       {std::vector<int>{}, {0}, {99}, {3, 4}, {0, 50, 99}, {10, 20, 30, 40, 50, 60, 70}}) {
    int runs = 0;
    const auto fails = [&](const std::vector<int>& some) {
      ++runs;
      return std::ranges::includes(some, needed);
    };
    EXPECT_EQ(ddmin<int>(all, fails), needed);
    EXPECT_LT(runs, 1000);
  }
}

TEST(Ddmin, FewRunsWhenOneIsToBlame) {
  std::vector<int> all(1024);
  std::iota(all.begin(), all.end(), 0);
  int runs = 0;
  const auto fails = [&](const std::vector<int>& some) {
    ++runs;
    return std::ranges::contains(some, 777);
  };
  EXPECT_EQ(ddmin<int>(all, fails), std::vector<int>{777});
  EXPECT_LE(runs, 22) << "each of the ten halvings should take at most two runs, plus two in all";
}

TEST(Ddmin, HandlesNonMonotonicFailures) {
  // Non-monotonic failure: 1 causes it, 2 masks it, and 3 undoes the masking.
  const auto fails = [](const std::vector<int>& some) {
    const auto has = [&](int what) { return std::ranges::contains(some, what); };
    return has(1) && (!has(2) || has(3));
  };
  EXPECT_EQ(ddmin<int>({1, 2, 3}, fails), std::vector<int>{1});
}

using examples::fault_schedule;
using examples::primary_backup_experiment;

TEST(Minimize, AnEarlyAcknowledgmentFailsAndFewFaultsAreLeft) {
  std::multiset<std::size_t> sizes;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    const Minimized result =
        minimize(primary_backup_experiment(seed, /*acknowledges_early=*/true), fault_schedule());
    if (result.failure.property.empty()) continue;
    sizes.insert(result.plan.size());
    EXPECT_TRUE(result.is_minimal);
    EXPECT_GT(result.faults_before, 10U);
    EXPECT_LE(result.plan.size(), 10U) << "seed " << seed << "\n" << result.report();

    // Verify that the plan reproduces the failure and that every fault is necessary.
    const auto fails = [&](const sim::Plan& plan) {
      sim::World world(seed, result.options);
      world.apply(plan);
      primary_backup_experiment(seed, /*acknowledges_early=*/true).play(world);
      return world.property() == result.failure.property;
    };
    EXPECT_TRUE(fails(result.plan));

    for (std::size_t i = 0; i < result.plan.size(); ++i) {
      sim::Plan fewer = result.plan;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
      EXPECT_FALSE(fails(fewer)) << result.report();
    }
  }

  ASSERT_GT(sizes.size(), 10U);
  EXPECT_EQ(*std::next(sizes.begin(), static_cast<std::ptrdiff_t>(sizes.size() / 2)), 1U)
      << "at least half of the failures should shrink to a single fault";
}

/// A seed whose fault schedule breaks the buggy backup.
constexpr std::uint64_t failing_seed = 24;

TEST(Minimize, TheSameSeedHasTheSameCounterexample) {
  const auto report = [] {
    return minimize(primary_backup_experiment(failing_seed, /*acknowledges_early=*/true),
                    fault_schedule())
        .report();
  };
  EXPECT_EQ(report(), report());
  EXPECT_EQ(report(),
            "the primary counts 5 entries on the backup, which has 4\n"
            "26 faults happened; this one is enough:\n"
            "  - node 2 crashes after the 1st effect of its next handler at 2s and restarts at 3s");
}

TEST(Minimize, TheLimitOfRunsIsKeptAndReported) {
  const Minimized whole = minimize(
      primary_backup_experiment(failing_seed, /*acknowledges_early=*/true), fault_schedule());
  ASSERT_FALSE(whole.failure.property.empty());
  const Minimized result =
      minimize(primary_backup_experiment(failing_seed, /*acknowledges_early=*/true),
               fault_schedule(), /*max_runs=*/5);
  EXPECT_EQ(result.runs, 5U);
  EXPECT_FALSE(result.is_minimal);
  EXPECT_GE(result.plan.size(), whole.plan.size());
}

TEST(Minimize, ARunThatDoesNotRepeatIsRecognized) {
  int runs = 0;
  const Experiment experiment{
      .seed = 1, .options = {.network = {.loss = 50_percent}}, .play = [&runs](sim::World& world) {
        if (runs++ == 0) world.fail("runs are equal", "this one is not");
      }};

  const Minimized result = minimize(experiment, {});
  EXPECT_EQ(result.failure.property, "runs are equal");
  EXPECT_FALSE(result.is_repeatable);
  EXPECT_FALSE(result.is_minimal);
  EXPECT_EQ(result.failure.text, "this one is not");
  EXPECT_EQ(runs, 2);
}

TEST(Minimize, LostMessagesAreFaultsThatCanBeTakenOut) {
  const Experiment experiment{
      .seed = 3, .options = {.network = {.loss = 30_percent}}, .play = [](sim::World& world) {
        namespace ping = examples::ping;
        for (const NodeId id : {1, 2}) world.add(id, [] { return make_node(ping::Pinger()); });
        for (int i = 0; i < 30; ++i) world.input(1, ping::Protocol::Input(ping::Ask{2}));
        // This ends before the first retry, so a single lost message causes the failure.
        world.run_for(90ms);
        const auto answered = world.view<ping::Pinger::View>(1).answered;
        if (answered < 30) world.fail("all are answered at once", "one is not");
      }};

  const Minimized result = minimize(experiment, {});
  ASSERT_EQ(result.failure.property, "all are answered at once");
  EXPECT_GT(result.faults_before, 5U);
  ASSERT_EQ(result.plan.size(), 1U) << result.report();
  EXPECT_TRUE(result.plan[0].is<sim::faults::Loss>());
}

TEST(Minimize, ReportsASingleFault) {
  Minimized one;
  one.failure = "it fails";
  one.faults_before = 1;
  one.is_repeatable = true;
  EXPECT_EQ(one.report(), "it fails\n1 fault happened; it fails without any of them");
}

}  // namespace
}  // namespace octet
