#include <gtest/gtest.h>

#include <bitset>

#include "graders/harness/results/listing.h"
#include "graders/harness/results/scorecard.h"
#include "runtime/support/builtin_properties.h"

namespace octet::grading {
namespace {

const std::vector<GradedTest> five_tests = {
    {"A", "SafeReads", 1, Claim::from("reads" + cite("7a.3"))},
    {"A", "SafeWrites", 4, {"writes"}},
    {"A", "Fast", 1, {"speed"}},
    {"A", "Live", 2, {"progress"}},
    {"A", "Small", 2, {"size"}}};
using TestSet = std::bitset<5>;  // bit i stands for five_tests[i]

const Stage capped_stage{.number = 7,
                         .name = "demo",
                         .parts = {{.id = "7a",
                                    .title = "First",
                                    .points = 10,
                                    .suites = {"A"},
                                    .weights = {{"all", 10}},
                                    .safety = {"A.Safe*", "2", "6b.1"},
                                    .cost = {"5"}}}};

/// Returns the outcome of a test that has found these violations.
Outcome outcome_with(std::vector<Violation> found, const RegisteredTest& test) {
  for (Violation& violation : found) violation.kind = test.rule_kinds().kind_of(violation);
  return {.violation = found.front(), .later_violations = {found.begin() + 1, found.end()}};
}

/// Builds results in which the tests in `failing` find the violations and the others pass.
Results failing_with(TestSet failing, const std::vector<Violation>& found = {Violation("wrong")}) {
  Results results{&capped_stage, {}, {}};
  for (const RegisteredTest& test : assign_to_parts(capped_stage, five_tests)) {
    const bool fails = failing[results.tests.size()];
    results.tests.push_back(
        {.registered = test,
         .outcome = fails ? outcome_with(found, test) : Outcome{.passed = true}});
  }
  return results;
}

Points score_with(TestSet failing, const Violation& violation) {
  return failing_with(failing, {violation}).core().score;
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

TEST(SafetyCap, AnUnlistedMemberIsCalledWhatItIs) {
  Violation unlisted("wrong");
  unlisted.property = serialize_property;
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "leaves a member out of serialize() in A.SafeReads.",
                      scorecard(failing_with(safety_test, {unlisted}), {}));
}

TEST(SafetyCap, ALowerScoreStaysAsItIs) {
  const Results results = failing_with(0b00010);
  EXPECT_EQ(results.core().score, 6);
  EXPECT_EQ(why_capped(results, results.stage->parts[0]), "");
}

TEST(SafetyCap, AViolationCapsInAnyTest) {
  EXPECT_EQ(score_with(other_test, "lost" + cite("7a.2")), 7);
  EXPECT_EQ(score_with(other_test, "lost" + cite("7a.2", "7a.1")), 7);
  EXPECT_EQ(score_with(other_test, "lost" + cite("6b.1")), 7);
  EXPECT_EQ(score_with(other_test, "lost" + cite("7a.4").as(FailureKind::safety)), 7);
}

TEST(SafetyCap, TheTextOfAFailureDoesNotMatter) {
  EXPECT_EQ(score_with(other_test, "it returned \"large (7a.1)\"" + cite("7a.2")), 7);
  EXPECT_EQ(score_with(other_test, "it returned \"(7a.1, safety)\"" + cite("7a.1")), 9);
  EXPECT_EQ(score_with(other_test, "it returned \"not written yet: a.cc:1\"" + cite("7a.1")), 9);
}

TEST(SafetyCap, AnEarlierFailureDoesNotHideAViolation) {
  EXPECT_EQ(failing_with(other_test, {"late" + cite("7a.1"), "lost" + cite("7a.2")}).core().score,
            7);
}

TEST(SafetyCap, OtherRulesCostOnlyTheTestsWeight) {
  for (const TestSet test : {safety_test, other_test}) {
    EXPECT_EQ(score_with(test, "too many" + cite("7a.5")), 9);
    EXPECT_EQ(score_with(test, "late" + cite("7a.1", "7a.2")), 9);
  }
}

TEST(SafetyCap, ATimeoutNeverCaps) {
  EXPECT_EQ(score_with(safety_test, "no reply" + cite("7a.2").as_timeout()), 9);
}

TEST(SafetyCap, AMachineFaultIsNoViolation) {
  TestResult result = failing_with(safety_test).tests[0];
  result.outcome = no_result("the disk is full");
  EXPECT_FALSE(result.triggers_cap());
}

TEST(SafetyCap, ACrashCapsInAnyTest) {
  Violation crash = "killed by SIGSEGV";
  crash.kind = FailureKind::crash;
  EXPECT_EQ(score_with(other_test, crash), 7);
}

TEST(SafetyCap, TheClaimDecidesIfAFailureCitesNoRule) {
  EXPECT_EQ(score_with(safety_test, "wrong"), 7);
  EXPECT_EQ(score_with(other_test, "wrong"), 9);
}

TEST(SafetyCap, NamingATestAddsItsRulesOnlyThere) {
  EXPECT_EQ(score_with(safety_test, "stale" + cite("7a.3")), 7);
  EXPECT_EQ(score_with(other_test, "stale" + cite("7a.3")), 9);
}

TEST(SafetyCap, APartDeclaresWhichRulesLimitACost) {
  const RuleKinds kinds = assign_to_parts(capped_stage, five_tests).back().rule_kinds();
  EXPECT_EQ(kinds.kind_of("too many" + cite("7a.5")), FailureKind::cost);
  EXPECT_EQ(kinds.kind_of("late" + cite("7a.1")), FailureKind::progress);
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
  const auto is_designated = [&](const Citation& citation) {
    return RegisteredTest{{"A", "B", 1, Claim::from("works" + citation)}, &part}.is_safety_test();
  };

  for (const Citation& citation : {cite("7a.2"), cite("7a.1", "7a.2"), cite("L1")})
    EXPECT_TRUE(is_designated(citation)) << citation.text();
  for (const Citation& citation : {cite("7a.21"), cite("7b.2"), cite("L2")})
    EXPECT_FALSE(is_designated(citation)) << citation.text();
}

TEST(SafetyCap, ARuleNeedNotBeCited) {
  Stage stage = capped_stage;
  stage.parts[0].safety = {"2", "L1"};
  EXPECT_EQ(find_error(stage, five_tests), "");
}

}  // namespace
}  // namespace octet::grading
