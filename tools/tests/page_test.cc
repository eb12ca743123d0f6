#include "tools/shared/lessons/page.h"

#include <gtest/gtest.h>

namespace octet::lab {
namespace {

using Found = std::vector<std::string>;

TEST(Page, HasRelativeLinksOutsideOfCode) {
  const Page page(
      "[a](b.md) ![p](img/x.png \"title\") [w](https://x.org) [here](#below)\n"
      "```cpp\n[f](x);\n```\n[c](../d.md#part)");
  EXPECT_EQ(page.links(), (Found{"b.md", "img/x.png", "../d.md"}));
}

TEST(Page, NamesPathsInCode) {
  EXPECT_EQ(Page("`graders/stage.h`, `runtime/`, `a/b/`, a/b/c, `x/*.patch`").paths(),
            (Found{"graders/stage.h", "a/b/"}));
}

TEST(Page, QuotesListItemsWithoutMarkup) {
  const Page page("- **1a.1 A.** B\n\n  c\n- no\n## Reading\n\n- D and\n  [e](f.md).\n- next\n");
  EXPECT_EQ(page.rule("1a.1"), "- 1a.1 A. B\n  c\n");
  EXPECT_EQ(page.rule("1a.2"), "");
  EXPECT_EQ(page.first_reading(), "- D and\n  e.\n");
}

TEST(Page, FindsNoStructureInCode) {
  const Page page(
      "## Step 1: Real\n\n`[a](b.md)`\n\n"
      "````markdown\n```\n## Step 2: Example\n\n**Tests:** `A.B`\n\n- **1a.1 A.** B\n````\n");

  EXPECT_EQ(page.headings(), Found{"Step 1: Real"});
  ASSERT_EQ(page.steps().size(), 1U);
  EXPECT_EQ(page.steps().front().tests, Found());
  EXPECT_EQ(page.rule("1a.1"), "");
  EXPECT_EQ(page.links(), Found());
}

TEST(Page, KeepsTheCodeOfAHint) {
  const Page page(
      "## Step 1: Add\n\n<details><summary><b>Hint:</b> How?</summary>\n\n"
      "**Call** [the\nlambda](a.md) `[f](**x)`:\n\n    [f](**x);\n\n</details>\n");

  EXPECT_EQ(page.steps().at(0).hints.at(0).text, "Call the\nlambda `[f](**x)`:\n\n    [f](**x);\n");
}

TEST(Page, HasTheLinksThatOnlyStudentsSee) {
  EXPECT_EQ(Page("<!-- students\n[a](b.md)\n\nstudents -->\n").links(), Found{"b.md"});
}

}  // namespace
}  // namespace octet::lab
