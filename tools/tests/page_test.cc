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

}  // namespace
}  // namespace octet::lab
