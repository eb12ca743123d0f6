#include <gtest/gtest.h>

#include "tools/shared/console/errors.h"
#include "tools/shared/grading/grader_run.h"

namespace octet::lab {
namespace {

/// Returns a grade in which `names` passed, for a 10-point part with tests A.One, A.Two and
/// A.Three.
Grade grade_passing(const std::vector<std::string>& names, int hidden_weight = 0) {
  Grade grade{.parts = {{"1a", 10, {{"A.One", 1}, {"A.Two", 1}, {"A.Three", 1}}, hidden_weight}}};
  for (const std::string& name : names)
    grade.tests.push_back({.name = name, .part = "1a", .passed = true});
  return grade;
}

TEST(Grades, PartialRunsAreRoundedOnlyOnceTheyAreMerged) {
  const Grade two = merged(grade_passing({"A.One"}), grade_passing({"A.Two"}));
  EXPECT_EQ(two.score().value(), 6.66);
  EXPECT_EQ(merged(two, grade_passing({"A.Three"})).score(), 10);
}

TEST(Grades, TheCoursesCapAppliesToAStoredViolation) {
  Grade grade = grade_passing({"A.One", "A.Two"});
  grade.tests.push_back({.name = "A.Three", .part = "1a", .triggers_cap = true});
  grade = nlohmann::json(grade).get<Grade>();
  EXPECT_EQ(grade.score().value(), 6.66);
  grade.safety_cap = 50;
  EXPECT_EQ(grade.score(), 5);
  grade.tests.back().passed = true;
  EXPECT_EQ(grade.score(), 10);
}

TEST(Grades, ATestThatNoLongerExistsEarnsNothing) {
  EXPECT_EQ(merged(grade_passing({"A.Renamed"}), grade_passing({"A.One"})).tests.size(), 1U);
}

TEST(Grades, ATimeLimitLeavesTheTestsThatHadFinished) {
  Grade grade = grade_passing({"A.One"});
  grade.complete = false;
  grade.tests.push_back({.name = "A.Two", .part = "1a"});
  grade.tests.push_back({.name = "A.Three", .part = "1a", .seeds_run = 0});

  EXPECT_EQ(without_unfinished_tests(nlohmann::json(grade)).failed_tests(),
            std::vector<std::string>{"A.Two"});
}

TEST(Grades, HiddenTestsKeepTheirShare) {
  const Grade grade = grade_passing({"A.One", "A.Two", "A.Three"}, 1);
  EXPECT_EQ(grade.score().value(), 7.5);
  EXPECT_EQ(grade.hidden_points("1a").value(), 2.5);
}

/// Runs a fake grader that writes `results` and then executes the shell command `ending`.
GraderRun run_fake(const std::string& results, const std::string& ending) {
  return run_grader({"sh", "-c", "echo \"$0\" > \"$2\"; " + ending, results});
}

TEST(GraderRun, AMachineFaultIsNoVerdict) {
  const GraderRun ran = run_fake(R"({"machine_fault": "no ports", "tests": []})", "exit 3");
  EXPECT_EQ(ran.machine_fault, "no ports");
  EXPECT_THROW(ran.grade(), NoResult);
}

TEST(GraderRun, ResultsCountOnlyIfTheGraderEndsNormally) {
  const std::string results = nlohmann::json(grade_passing({"A.One"})).dump();
  EXPECT_EQ(run_fake(results, "exit 1").grade().score().value(), 3.33);
  for (const char* ending : {"kill -KILL $$", "kill -TERM $$", "exit 2"}) {
    EXPECT_THROW(run_fake(results, ending).grade(), NoResult) << ending;
  }
}

}  // namespace
}  // namespace octet::lab
