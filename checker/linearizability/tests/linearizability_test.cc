#include "checker/linearizability/linearizability.h"

#include <gtest/gtest.h>

#include "checker/linearizability/tests/brute_force.h"
#include "checker/linearizability/tests/random_history.h"

namespace octet::checker {
namespace {

using Kind = Operation::Kind;
using Verdict = Linearizability::Verdict;

/// Compares the search with brute force on random histories, making sure that both verdicts are
/// common.
void expect_the_verdicts_of_brute_force(Model model) {
  for (const bool unique : {false, true}) {
    int bad = 0;
    constexpr int histories = 5'000;
    for (int seed = 0; seed < histories; ++seed) {
      const RandomHistory generated(model, static_cast<std::uint64_t>(seed), unique);
      const bool expected = is_linearizable_by_brute_force(generated.operations());
      const Linearizability found = check_linearizability(generated.operations());

      ASSERT_EQ(found.verdict, expected ? Verdict::yes : Verdict::no)
          << "seed " << seed << ", unique " << unique;
      ASSERT_TRUE(!expected || generated.operations().empty() ||
                  is_linearization(generated.operations(), found.explanations.at(0).order))
          << "seed " << seed << ", unique " << unique;
      bad += expected ? 0 : 1;
    }

    // The comparison proves little unless both verdicts are common.
    EXPECT_GT(bad, histories / 20);
    EXPECT_LT(bad, histories / 2);
  }
}

TEST(Linearizability, OfAValueAgreesWithBruteForce) {
  expect_the_verdicts_of_brute_force(Model::value);
}

TEST(Linearizability, OfAQueueAgreesWithBruteForce) {
  expect_the_verdicts_of_brute_force(Model::queue);
}

TEST(Linearizability, OfALockAgreesWithBruteForce) {
  expect_the_verdicts_of_brute_force(Model::lock);
}

TEST(Linearizability, WithoutBudgetItIsUndecided) {
  Operations operations;
  for (std::size_t i = 0; i < 12; ++i) {
    operations.push_back({.kind = Kind::append, .called = i, .returned = 100 + i, .argument = "a"});
  }
  operations.push_back({.kind = Kind::get, .called = 50, .returned = 200, .result = "aaaab"});

  EXPECT_EQ(check_linearizability(operations, /*budget=*/10).verdict, Verdict::undecided);
  EXPECT_EQ(check_linearizability(operations).verdict, Verdict::no);
}

TEST(Linearizability, UndecidedWithTooManyPendingOperations) {
  Operations operations;
  for (std::size_t i = 0; i < 5'000; ++i) {
    operations.push_back(
        {.kind = Kind::write, .called = i, .returned = 10'000 + i, .argument = "a"});
  }

  EXPECT_EQ(check_linearizability(operations).verdict, Verdict::undecided);
  operations.resize(600);
  EXPECT_EQ(check_linearizability(operations).verdict, Verdict::yes);
}

TEST(Linearizability, UnobservedEnqueuesAreCheap) {
  Operations operations;
  for (std::size_t i = 0; i < 100; ++i) {
    operations.push_back({.kind = Kind::enqueue,
                          .called = i,
                          .returned = 1000 + i,
                          .argument = i == 40 ? "seen" : "never seen"});
  }
  operations.push_back({.kind = Kind::dequeue, .called = 500, .returned = 2000, .result = "seen"});

  const Linearizability found = check_linearizability(operations);
  EXPECT_EQ(found.verdict, Verdict::yes);
  EXPECT_LT(found.visited, 10'000U);
}

/// Builds a history of timed-out writes that cycle through `values`, followed by one read per
/// result.
Operations after_timeouts(const std::vector<std::string_view>& values, std::size_t writes,
                          const std::vector<std::string_view>& results) {
  Operations operations;
  std::size_t position = 0;
  for (std::size_t i = 0; i < writes; ++i) {
    operations.push_back(
        {.kind = Kind::write, .called = ++position, .argument = values[i % values.size()]});
  }
  for (const std::string_view result : results) {
    operations.push_back({.kind = Kind::read, .called = ++position, .result = result});
    operations.back().returned = ++position;
  }
  return operations;
}

TEST(Linearizability, EqualWritesOfUnknownOutcomeCostLittle) {
  std::vector<std::string_view> results;
  for (int i = 0; i < 10; ++i) results.insert(results.end(), {"a", "b"});

  const Linearizability enough = check_linearizability(after_timeouts({"a", "b"}, 20, results));
  EXPECT_EQ(enough.verdict, Verdict::yes);
  EXPECT_LT(enough.visited, 1'000U);

  results.push_back("a");
  const Linearizability lacking = check_linearizability(after_timeouts({"a", "b"}, 20, results));
  EXPECT_EQ(lacking.verdict, Verdict::no);
  EXPECT_LT(lacking.visited, 1'000U);
}

TEST(Linearizability, DifferentWritesOfUnknownOutcomeCostLittle) {
  const std::vector<std::string_view> values = {"1", "2", "3", "4", "5"};
  std::vector<std::string_view> results = {"2", "5", "5", "2", "3", "5", "4", "5", "1", "5"};
  EXPECT_EQ(check_linearizability(after_timeouts(values, 20, results)).verdict, Verdict::yes);

  results.insert(results.end(), {"1", "4", "3", "5"});
  const Linearizability found = check_linearizability(after_timeouts(values, 20, results));
  EXPECT_EQ(found.verdict, Verdict::no) << "5 was written four times and appears five times";
  EXPECT_LT(found.visited, 1'000U);
}

TEST(Linearizability, OfLongHistoriesWithManyUnknownOutcomesCostsLittle) {
  for (const Model model : {Model::value, Model::lock}) {
    for (std::uint64_t seed = 0; seed < 13; ++seed) {
      const RandomHistory generated(model, seed, /*unique=*/false, /*long_count=*/300);
      const Linearizability found =
          check_linearizability(generated.operations(), /*budget=*/200'000);
      ASSERT_EQ(found.verdict, Verdict::yes) << "seed " << seed;
      ASSERT_TRUE(is_linearization(generated.operations(), found.explanations.at(0).order));
    }
  }
}

}  // namespace
}  // namespace octet::checker
