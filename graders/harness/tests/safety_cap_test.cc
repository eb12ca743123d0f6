#include <gtest/gtest.h>

#include <bitset>

#include "graders/harness/results/scorecard.h"
#include "runtime/support/builtin_properties.h"

namespace octet::grading {
namespace {

const std::vector<GradedTest> five_tests = {{"A", "SafeReads", 1, "reads (7a.3)"},
                                            {"A", "SafeWrites", 4, "writes"},
                                            {"A", "Fast", 1, "speed"},
                                            {"A", "Live", 2, "progress"},
                                            {"A", "Small", 2, "size"}};
using TestSet = std::bitset<5>;  // bit i stands for five_tests[i]

const Stage capped_stage{.number = 7,
                         .name = "demo",
                         .parts = {{.id = "7a",
                                    .title = "First",
                                    .points = 10,
                                    .suites = {"A"},
                                    .weights = {{"all", 10}},
                                    .safety = {"A.Safe*", "2", "6b.1"}}}};

/// Builds results in which the tests in `failing` end with `outcome` and the others pass.
Results failing_with(TestSet failing, const Outcome& outcome = {}) {
  Results results{&capped_stage, {}, {}};
  for (const RegisteredTest& test : assign_to_parts(capped_stage, five_tests)) {
    const bool fails = failing[results.tests.size()];
    results.tests.push_back(
        {.registered = test, .outcome = fails ? outcome : Outcome{.passed = true}});
  }
  return results;
}

constexpr TestSet safety_test = 0b00001;
constexpr TestSet other_test = 0b00100;

TEST(SafetyCap, AViolationCapsThePartAndTheScorecardSaysSo) {
  EXPECT_PRED_FORMAT2(
      testing::IsSubstring,
      "Part 7a earns at most 70% because the solution violates a safety rule in A.SafeReads.\n"
      "score: 7/10\n",
      scorecard(failing_with(safety_test), {}));
}

TEST(SafetyCap, ALowerScoreStaysAsItIs) {
  const Results results = failing_with(0b00010);
  EXPECT_EQ(results.core().score, 6);
  EXPECT_EQ(why_capped(results, results.stage->parts[0]), "");
}

TEST(SafetyCap, AViolationCapsInAnyTest) {
  for (const char* message : {"lost (7a.2)", "lost (7a.2, 7a.1)", "lost (6b.1)", "(7a.4, safety)"})
    EXPECT_EQ(failing_with(other_test, {.messages = {message}}).core().score, 7) << message;
}

TEST(SafetyCap, AnEarlierMessageDoesNotHideAViolation) {
  EXPECT_EQ(failing_with(other_test, {.messages = {"(7a.1)", "(7a.2)"}}).core().score, 7);
}

TEST(SafetyCap, OtherRulesCostOnlyTheTestsWeight) {
  for (const TestSet test : {safety_test, other_test}) {
    for (const char* message : {"too many (7a.1)", "too many (7a.1, 7a.2)"})
      EXPECT_EQ(failing_with(test, {.messages = {message}}).core().score, 9) << message;
  }
}

TEST(SafetyCap, AMissedLimitNeverCaps) {
  const Outcome late{.messages = {"no reply (7a.2)"}, .failure_kind = FailureKind::missed_limit};
  EXPECT_EQ(failing_with(safety_test, late).core().score, 9);
}

TEST(SafetyCap, AMachineFaultIsNoViolation) {
  EXPECT_FALSE(failing_with(safety_test, no_result("the disk is full")).tests[0].triggers_cap());
}

TEST(SafetyCap, ACrashCapsInAnyTest) {
  for (const Outcome& crash : {Outcome{.failure_kind = FailureKind::crash},
                               Outcome{.violation = {.property = handler_property}},
                               Outcome{.messages = {"not written yet: raft.cc:12"}}}) {
    EXPECT_EQ(failing_with(other_test, crash).core().score, 7);
  }
}

TEST(SafetyCap, TheClaimDecidesIfAMessageCitesNoRule) {
  EXPECT_EQ(failing_with(safety_test, {.messages = {"wrong"}}).core().score, 7);
  EXPECT_EQ(failing_with(other_test, {.messages = {"wrong"}}).core().score, 9);
}

TEST(SafetyCap, NamingATestAddsItsRulesOnlyThere) {
  EXPECT_EQ(failing_with(safety_test, {.messages = {"stale (7a.3)"}}).core().score, 7);
  EXPECT_EQ(failing_with(other_test, {.messages = {"stale (7a.3)"}}).core().score, 9);
}

TEST(SafetyCap, PassingAnotherTestNeverLowersTheScore) {
  for (unsigned failing = 0; failing <= 0b11111; ++failing) {
    for (std::size_t fixed = 0; fixed < five_tests.size(); ++fixed)
      EXPECT_GE(failing_with(TestSet(failing).reset(fixed)).core().score,
                failing_with(failing).core().score);
  }
}

TEST(SafetyCap, ACourseCanDisableIt) {
  Results results = failing_with(0b00001);
  results.safety_cap = 100;
  EXPECT_EQ(results.core().score, 9);
}

TEST(SafetyCap, TheListMarksSafetyTests) {
  const std::string list = listing(assign_to_parts(capped_stage, five_tests));
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "[safety] reads", list);
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "[safety] speed", list);
}

TEST(SafetyCap, APatternMustMatchATestUnlessSomeAreHidden) {
  Stage stage = capped_stage;
  stage.parts[0].safety.emplace_back("A.Renamed");
  EXPECT_EQ(find_error(stage, five_tests), "SAFETY A.Renamed matches no test of part 7a");
  stage.parts[0].hidden_weight = 1;
  EXPECT_EQ(find_error(stage, five_tests), "");
}

TEST(SafetyCap, ARuleDesignatesTheTestsThatCiteIt) {
  Part part = capped_stage.parts[0];
  part.safety = {"2", "L1"};
  const auto is_designated = [&](const char* claim) {
    return RegisteredTest{{"A", "B", 1, claim}, &part}.is_safety_test();
  };
  for (const char* claim : {"(7a.2)", "(7a.1, 7a.2)", "(7a.1 to 7a.3)", "(L1)"})
    EXPECT_TRUE(is_designated(claim)) << claim;
  for (const char* claim : {"2 nodes (7a.1)", "(7a.21)", "(7b.2)", "(7a.3 to 7a.5)", "(L2)"})
    EXPECT_FALSE(is_designated(claim)) << claim;
}

TEST(SafetyCap, ARuleNeedNotBeCited) {
  Stage stage = capped_stage;
  stage.parts[0].safety = {"2", "L1"};
  EXPECT_EQ(find_error(stage, five_tests), "");
}

}  // namespace
}  // namespace octet::grading
