#include "graders/harness/registry.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace octet::grading {
namespace {

Stage valid_stage() {
  return {
      .number = 1,
      .name = "demo",
      .parts = {{.id = "1a", .title = "First", .points = 40, .suites = {"A", "B"}},
                {.id = "1b", .title = "Second", .points = 60, .suites = {"C"}},
                {.id = "1c", .title = "More", .points = 7, .suites = {"D"}, .challenge = true}}};
}

std::vector<GradedTest> valid_tests() {
  return {{"C", "Last", 60, {""}},
          {"B", "Second", 15, {""}},
          {"A", "First", 25, {""}},
          {"D", "Bonus", 7, {""}}};
}

TEST(Registry, TestsAreInStageOrder) {
  const Stage stage = valid_stage();
  std::vector<std::string> names;
  for (const RegisteredTest& registered : assign_to_parts(stage, valid_tests()))
    names.push_back(registered.name());
  EXPECT_EQ(names, (std::vector<std::string>{"A.First", "B.Second", "C.Last", "D.Bonus"}));
}

TEST(Registry, AFileSortsBeforeItsContinuations) {
  const Stage stage = valid_stage();
  std::vector<std::string> names;
  for (const RegisteredTest& registered :
       assign_to_parts(stage, {{"A", "Limits", 1, {}, "graders/resp_limits_test.cc"},
                               {"A", "First", 1, {}, "graders/resp_test.cc"},
                               {"A", "AndThen", 1, {}, "graders/resp_test.cc"}})) {
    names.push_back(registered.name());
  }
  EXPECT_EQ(names, (std::vector<std::string>{"A.First", "A.AndThen", "A.Limits"}));
}

TEST(Registry, EveryFlawIsNamed) {
  Stage unassigned = valid_stage();
  unassigned.parts[1].suites.clear();
  EXPECT_EQ(find_error(unassigned, valid_tests()), "the suite of C.Last is in no part");

  Stage twice = valid_stage();
  twice.parts[0].suites.push_back("C");
  EXPECT_EQ(find_error(twice, valid_tests()), "the suite of C.Last is in more than one part");

  std::vector<GradedTest> worthless = valid_tests();
  worthless[1].weight = 0;
  EXPECT_EQ(find_error(valid_stage(), worthless), "the weight of B.Second is not positive");

  std::vector<GradedTest> double_name = valid_tests();
  double_name.push_back(double_name.back());
  EXPECT_EQ(find_error(valid_stage(), double_name), "D.Bonus is defined twice");

  std::vector<GradedTest> without_bonus = valid_tests();
  without_bonus.pop_back();
  EXPECT_EQ(find_error(valid_stage(), without_bonus), "part 1c has no tests");
}

TEST(Registry, AStageIsWorthTheSumOfItsCoreParts) {
  Stage stage = valid_stage();
  stage.parts[1].points = 75;
  EXPECT_EQ(find_error(stage, valid_tests()), "");
  add_weights(stage, valid_tests());
  EXPECT_EQ(core_points(stage), 115);
}

TEST(Registry, AllTestsOfAPartMayBeHidden) {
  Stage stage = valid_stage();
  std::vector<GradedTest> tests = valid_tests();
  std::erase_if(tests, [](const GradedTest& test) { return test.suite == "C"; });
  stage.parts[1].hidden_weight = 3;
  EXPECT_EQ(find_error(stage, tests), "");
  add_weights(stage, tests);
  EXPECT_EQ(core_points(stage), 40);
}

}  // namespace
}  // namespace octet::grading
