#include "tools/shared/lessons/lesson.h"

#include <gtest/gtest.h>

#include <map>

#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"

namespace octet::lab {
namespace {

using Pages = std::map<std::string, std::string>;
using Words = std::vector<std::string>;

const std::string reading = "## Reading\n\n- A paper.\n";
const std::string rules =
    "## Specification\n\n- **1a.1 Sums.** <a id=\"1a.1\"></a>Add in time.\n\n";
const std::string tolerances = "## Tolerances\n\n- **1a.1:** One second.\n- **1a.10:** Two.\n";
const std::string first_step = "### Step 1: Add\n\n**Tests:** `A.Small`\n\n";
const std::string second_step = "### Step 2: Carry\n\n**Tests:** `A.Large`\n\n";

std::string hint(const std::string& topic) {
  return "<details><summary><b>Hint:</b> " + topic + "</summary>\n\nLook.\n\n</details>\n\n";
}

/// The same lesson, divided among its pages in different ways.
class Layout : public testing::TestWithParam<Pages> {
 protected:
  Layout() {
    for (const auto& [name, text] : GetParam()) write_file(folder_.path() / name, text);
  }

  const std::filesystem::path& folder() const { return folder_.path(); }

 private:
  TemporaryFolder folder_;
};

TEST_P(Layout, GivesEachStepItsTestsAndHints) {
  Words found;
  for (const Step& step : load_lesson(folder()).steps()) {
    found.insert(found.end(), {step.title, step.tests.at(0), step.hints.at(0).topic});
  }
  EXPECT_EQ(found, (Words{"Add", "A.Small", "Which sign?", "Carry", "A.Large", "Which digit?"}));
}

TEST_P(Layout, QuotesARuleWithItsTolerance) {
  const Page lesson = load_lesson(folder());
  EXPECT_EQ(lesson.rule("1a.1"), "- 1a.1 Sums. Add in time.\n- 1a.1: One second.\n");
  EXPECT_EQ(lesson.rule("1a.10"), "");
  EXPECT_EQ(lesson.first_reading(), "- A paper.\n");
}

TEST_P(Layout, KnowsThePageOfASection) {
  const std::string lab = GetParam().contains("lab.md") ? "lab.md" : "README.md";
  EXPECT_EQ(page_with_section(folder(), "Specification"), lab);
  EXPECT_EQ(page_with_section(folder(), "Reading"), "README.md");
}

const std::string steps_with_hints =
    first_step + hint("Which sign?") + second_step + hint("Which digit?");

INSTANTIATE_TEST_SUITE_P(
    Lesson, Layout,
    testing::Values(Pages{{"README.md", steps_with_hints + rules + tolerances + reading}},
                    Pages{{"README.md", reading},
                          {"lab.md", rules + steps_with_hints + tolerances},
                          {"notes.md", "### Step 3: A private draft\n"}},
                    Pages{{"README.md", reading},
                          {"lab.md", rules + first_step + second_step + tolerances},
                          {"hints.md", "## Step 2: Carry\n\n" + hint("Which digit?") +
                                           "## Step 1: Add\n\n" + hint("Which sign?")}}));

}  // namespace
}  // namespace octet::lab
