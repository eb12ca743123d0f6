#include "tools/student/subcommands/warnings.h"

#include <gtest/gtest.h>

namespace octet::lab {
namespace {

std::vector<Warning> three_warnings() {
  return {{.text = "a.cc:1: narrows"}, {.text = "a.cc:2: shadows"}, {.text = "a.cc:3: is unused"}};
}

TEST(Warnings, TakeOnlyTheRowsThatAreLeft) {
  const auto within = [](std::size_t rows) {
    return warnings_within(three_warnings(), {80, rows});
  };
  EXPECT_TRUE(
      within(10).ends_with("(2 of 3; --full shows all):\n  a.cc:1: narrows\n  a.cc:2: shadows\n"));
  EXPECT_TRUE(within(2).ends_with("(1 of 3; --full shows all):\n  a.cc:1: narrows\n"));
  EXPECT_EQ(within(1), "Warning: a.cc:1: narrows\n");
  EXPECT_EQ(within(0), "");
}

TEST(Warnings, AreCountedInTheRowOfAdvice) {
  EXPECT_EQ(advice_row("At step 5.", 3, "Try a hint", 80),
            "At step 5. --full shows 3 warnings. Try a hint");
  EXPECT_EQ(advice_row("At step 5.", 3, "Try a hint", 40), "At step 5. --full shows 3 warnings.");
  EXPECT_EQ(advice_row("", 0, "Try a hint", 80), "Try a hint");
}

TEST(Warnings, LoseTheirFolderAndLastWordsInOneRow) {
  const Warning warning{
      .text = "stage1-x/starter/a/a.h:7: declaration shadows a field of 'octet::Adder'"};
  EXPECT_EQ(in_one_row(warning, 50), "Warning: a.h:7: declaration shadows a field of...");
}

}  // namespace
}  // namespace octet::lab
