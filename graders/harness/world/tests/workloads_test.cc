#include <gtest/gtest.h>

#include <bit>

#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/harness/world/shadow_restart.h"
#include "runtime/tests/toy.h"

namespace octet::grading {
namespace {

using namespace std::chrono_literals;

TEST(DrawnWorkload, EveryPowerOfTwoIsAboutEquallyLikely) {
  Random random(1, "test");
  std::vector<int> counts(10);
  for (int i = 0; i < 10'000; ++i) {
    const std::uint64_t number = log_uniform(random, 600);
    ASSERT_LE(number, 600U);
    ++counts.at(std::bit_width(number) - 1);
  }
  for (const int count : counts) EXPECT_NEAR(count, 1'000, 150);
}

TEST(DrawnWorkload, SomeRunCombinesAgeWithLongAndEmptyValues) {
  int extreme_runs = 0;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    sim::World world(seed);
    toy::add_toys(world, {});
    DrawnWorkload workload(seed, {.age = 500, .bytes = 500});
    std::multiset<std::size_t> sizes;
    const auto write = [&](NodeId, Random& random) { sizes.insert(workload.value(random).size()); };

    run_nemesis(world, {.nodes = {1, 2}, .timeout = 100ms, .turns = 1, .workload = {write}},
                workload);
    if (sizes.size() > 250 && sizes.contains(0) && *sizes.rbegin() > 250) ++extreme_runs;
  }
  EXPECT_GT(extreme_runs, 0);
  EXPECT_LT(extreme_runs, 20);
}

/// Gives a digit to a toy that persists only odd ones, and returns the run's failure.
std::string failure_after_receiving(int digit) {
  sim::World world(1);
  toy::add_toys(
      world, {.on_do = toy::say_to_2, .on_say = [](toy::Toy& toy, int number, toy::Context& ctx) {
                toy.received = number;
                if (number % 2 == 1) ctx.persist(toy::Note{number});
              }});

  const auto check = [&](NodeId id, const AnyNode& shadow) -> Description {
    const int restored = std::any_cast<toy::Toy::View>(shadow.view()).restored;
    return restored == world.view<toy::Toy::View>(id).received ? "" : "forgotten";
  };
  check_shadow_restarts(world, {2}, [] { return make_node(toy::Toy{}); }, check);

  world.input_bytes(1, toy::input_of(digit)).run_for(1s);
  EXPECT_EQ(world.incarnation(2), 1U);
  return world.failure();
}

TEST(ShadowRestart, WaitsForWritesInProgress) {
  EXPECT_EQ(failure_after_receiving(1), "");
}

TEST(ShadowRestart, FindsAMissingWriteWithoutACrash) {
  EXPECT_NE(failure_after_receiving(2).find("forgotten"), std::string::npos);
}

}  // namespace
}  // namespace octet::grading
