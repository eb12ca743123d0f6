#include "tools/maintainer/selftest/texts/lessons.h"

#include <gtest/gtest.h>

namespace octet::selftest {
namespace {

using Problems = std::vector<std::string>;

std::string lesson(const std::string& last_step) {
  return "# 1a\n\n## The problem\n\n<details><summary><b>Predict:</b>\n\n## Costs and limits\n"
         "\n## Your decisions\n\n## Build it\n"
         "\n### Step 1: One\n\n**Tests:** `A.One`,\n`A.Two`\n\nNot `A.Four`.\n"
         "\n### Step 2: Two\n\n**Tests:** `A.Three`\n\n" +
         last_step +
         "\n\n## Check your understanding\n<details>\n\n## Specification\n\n## Reading\n\n";
}

const std::set<std::string> four_tests = {"A.One", "A.Two", "A.Three", "A.Four"};

TEST(Lessons, TheStepsNameEachTestOnce) {
  const auto problems = [](const std::string& step) {
    return problems_of_lesson(lesson(step), four_tests);
  };
  EXPECT_EQ(problems("### Step 3: Three\n**Tests:** `A.Four`"), Problems());
  EXPECT_EQ(problems("### Step 3: Three"), Problems{"no step names A.Four"});
  EXPECT_EQ(problems("### Step 3: Three\n**Tests:** `A.Four`, `A.One`"),
            Problems{"A.One is listed twice or belongs to another part"});
  EXPECT_EQ(problems("### Step 4: Three\n**Tests:** `A.Four`"),
            Problems{"\"Step 4: Three\" is not the number and title of a step"});
  EXPECT_EQ(problems("**Tests:** `A.Four`"), Problems{"it needs 3 to 8 steps"});
}

TEST(Lessons, HintsWithKeysCoverEveryTest) {
  const auto problems = [](const std::string& keys, const std::string& text) {
    std::string page = lesson("### Step 3: Three\n**Tests:** `A.Four`");
    page.insert(page.find("\n### Step 2"), "\n<details><summary><b>Hint:</b> Why?</summary>\n" +
                                               keys + "\n\n" + text + "\n\n</details>\n");
    return problems_of_lesson(page, four_tests);
  };
  const std::string all = "<!-- for step, A.Three, A.Four -->";

  EXPECT_EQ(problems(all, "Look.\n\nAdd."), Problems());
  EXPECT_EQ(problems("<!-- for step, A.Three -->", "Look.\n\nAdd."),
            Problems{"A.Four needs a hint without a rule"});
  EXPECT_EQ(
      problems("<!-- for step, A.Three, A.Four, A.Five -->", "Look.\n\nAdd."),
      Problems{"the hint \"Why?\" is for A.Five, which is no test of its step or a later one"});
  EXPECT_EQ(problems(all, "Add."),
            Problems{"the hint \"Why?\" needs a nudge, and then a paragraph with the full advice"});
}

TEST(Lessons, HintsAndTolerancesBelongToStepsAndRules) {
  const auto problems = [](const std::string& ending) {
    return problems_of_lesson(lesson("### Step 3: Three\n**Tests:** `A.Four`") + ending,
                              four_tests);
  };
  EXPECT_EQ(problems("## Step 2: Two\n- **1a.1 Fast.**\n- **1a.1:** A second.\n"), Problems());
  EXPECT_EQ(problems("## Step 2: Three\n"),
            Problems{"\"Step 2: Three\" is not the number and title of a step"});
  EXPECT_EQ(problems("- **1a.1:** A second.\n"),
            Problems{"1a.1 has a tolerance, but no definition"});
}

TEST(Lessons, ALessonHasAnswers) {
  std::string page = lesson("### Step 3: Three\n**Tests:** `A.Four`");
  page.erase(page.rfind("<details>"), 9);
  EXPECT_EQ(problems_of_lesson(page, four_tests), Problems{"its questions need folded answers"});
}

TEST(Lessons, ExcerptsStandInTheSolution) {
  const std::vector<std::string> sources = {"void f() {\n  one();\n  two();\n  three();\n}\n"};
  const auto problems = [&](const std::string& code) {
    return problems_of_excerpts("four();\n```cpp\n" + code + "```\n", sources);
  };
  EXPECT_EQ(problems("one();\ntwo();\n"), Problems());
  EXPECT_EQ(problems("one();\n// ...\nthree();\n"), Problems());
  EXPECT_EQ(problems("one();\nthree();\n"),
            Problems{"our solution does not have:\none();\nthree();\n"});
}

}  // namespace
}  // namespace octet::selftest
