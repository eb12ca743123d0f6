#include <fcntl.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdlib>

#include "runtime/terminal/capabilities.h"
#include "runtime/terminal/screen.h"

namespace octet {
namespace {

enum class Abilities { none, redrawing, colors };

/// Exits with what a pseudoterminal on stdout can do, given these environment variables.
[[noreturn]] void exit_with_abilities(const char* term, const char* no_color) {
  dup2(posix_openpt(O_RDWR | O_NOCTTY), STDOUT_FILENO);
  setenv("TERM", term, /*overwrite=*/1);
  setenv("NO_COLOR", no_color, /*overwrite=*/1);

  Abilities abilities = Abilities::none;
  if (can_redraw(STDOUT_FILENO)) abilities = Abilities::redrawing;
  if (stdout_has_colors()) abilities = Abilities::colors;
  _exit(static_cast<int>(abilities));
}

testing::ExitedWithCode has(Abilities abilities) {
  return testing::ExitedWithCode(static_cast<int>(abilities));
}

TEST(Terminal, CountsTheRowsOfLongLinesButNotTheirColors) {
  EXPECT_EQ(count_rows("", /*columns=*/4), 0U);
  EXPECT_EQ(count_rows("four\n\n", /*columns=*/4), 2U);
  EXPECT_EQ(count_rows("a b c\n", /*columns=*/4), 2U);
  EXPECT_EQ(count_rows("\x1b[1mfour\x1b[0m\n", /*columns=*/4), 1U);
}

TEST(TerminalDeathTest, HonorsTermAndNoColor) {
  EXPECT_EXIT(exit_with_abilities("xterm", ""), has(Abilities::colors), "");
  EXPECT_EXIT(exit_with_abilities("xterm", "1"), has(Abilities::redrawing), "");
  EXPECT_EXIT(exit_with_abilities("dumb", ""), has(Abilities::none), "");
}

}  // namespace
}  // namespace octet
