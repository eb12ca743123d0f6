#include "graders/harness/points.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "graders/harness/results/scorecard.h"

namespace octet::grading {
namespace {

TEST(Points, AreRoundedDownAndPrintedWithoutTrailingZeros) {
  EXPECT_EQ(fmt::format("{}", Points::share(10, 2, 3)), "6.66");
  EXPECT_EQ(fmt::format("{}", Points::share(10, 3, 4)), "7.5");
  EXPECT_EQ(fmt::format("{}", Points::share(10, 3, 3)), "10");
  EXPECT_EQ(fmt::format("{}", Points::share(1, 1, 10) + Points::share(1, 2, 10)), "0.3");
}

TEST(Points, OnlyTheTotalWeightEarnsFullMarks) {
  EXPECT_LT(Points::share(1, 9'999, 10'000), 1);
}

TEST(Points, EqualTheWeightIfTheWeightsAddUpToThePoints) {
  for (int weight = 0; weight <= 29; ++weight) EXPECT_EQ(Points::share(29, weight, 29), weight);
}

TEST(Points, SurviveJson) {
  EXPECT_EQ(nlohmann::json(Points(7)).dump(), "7");
  for (int weight = 0; weight <= 10'000; ++weight) {
    const Points points = Points::share(100, weight, 10'000);
    ASSERT_EQ(nlohmann::json::parse(nlohmann::json(points).dump()).get<Points>(), points);
  }
}

/// Two parts of 10 points with three tests each. The last test of each part fails.
class TwoThirds : public testing::Test {
 protected:
  TwoThirds() {
    std::vector<GradedTest> tests;
    for (const char* suite : {"A", "B"}) {
      for (const char* name : {"One", "Two", "Fails"}) tests.push_back({suite, name, 1, {}});
    }
    add_weights(stage, tests);
    for (const RegisteredTest& test : assign_to_parts(stage, tests)) {
      results.tests.push_back(
          {.registered = test, .outcome = {.passed = test.test.name != "Fails"}});
    }
  }

  Stage stage{7, "demo", {{"7a", "One", 10, {"A"}}, {"7b", "Two", 10, {"B"}}}};
  Results results{&stage, {GradedCode::Kind::reference}, {}};
};

TEST_F(TwoThirds, EveryFormatShowsTheSumOfTheRoundedParts) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "  6.66/10\n", scorecard(results, {}));
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "score: 13.32/20\n", scorecard(results, {}));

  const auto json = nlohmann::json::parse(to_json(results));
  EXPECT_EQ(json["score"], 13.32);
  EXPECT_EQ(json["parts"][1]["score"], 6.66);

  const auto gradescope = nlohmann::json::parse(to_gradescope(results));
  Points sum;
  for (const auto& entry : gradescope["tests"]) sum += entry.value("score", Points());
  EXPECT_EQ(gradescope["score"], 13.32);
  EXPECT_EQ(sum.value(), 13.32);
}

TEST_F(TwoThirds, ASelectedTestEarnsOnlyItsShare) {
  results.tests.resize(1);
  EXPECT_TRUE(results.has_full_marks());
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "score: 3.33/3.33\n", scorecard(results, {}));
}

TEST_F(TwoThirds, HiddenTestsKeepTheirShare) {
  stage.parts[0].hidden_weight = 5;
  results.tests.resize(3);
  results.tests.back().outcome.passed = true;

  const std::string text = scorecard(results, {});
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "7a: your tests can earn 3.75 of its 10 points", text);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "score: 3.75/3.75\n", text);
}

TEST_F(TwoThirds, AFailureCountsEvenIfItsShareIsRoundedAway) {
  stage.parts[0].hidden_weight = 10'000;
  results.tests.resize(3);
  EXPECT_EQ(results.core().score, results.core().max);
  EXPECT_FALSE(results.has_full_marks());
}

}  // namespace
}  // namespace octet::grading
