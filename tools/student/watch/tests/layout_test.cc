#include "tools/student/watch/layout.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "tools/student/watch/fold.h"

namespace octet::watch {
namespace {

using Lines = std::vector<std::string>;

std::string numbered_lines(const std::string& word, std::size_t count) {
  std::string text;
  for (std::size_t i = 1; i <= count; ++i) text += word + ' ' + std::to_string(i) + '\n';
  return text;
}

bool shows(const Layout& layout, const std::string& text) {
  return std::ranges::any_of(layout.rows, [&](const Row& row) { return row.text.contains(text); });
}

View failing_view(std::size_t report_rows) {
  return {.heading = "4a, step 2 of 6: Vote once",
          .progress = "part 8 of 20",
          .task = numbered_lines("task", 30),
          .pointers = "edit  election.cc:10\n",
          .status = "1 of 4 tests fails",
          .report = numbered_lines("report", report_rows)};
}

TEST(Fold, KeepsAPathOnOneRow) {
  EXPECT_EQ(fold("see stage4-raft/starter/a,b.cc:10 now", 30),
            (Lines{"see", "stage4-raft/starter/a,b.cc:10", "now"}));
  EXPECT_EQ(fold("     stage4-raft/starter/a.cc:10", 30), Lines{"stage4-raft/starter/a.cc:10"});
}

TEST(Fold, KeepsACommandOnOneRow) {
  EXPECT_EQ(fold("To try it, run `./lab run 1 echo` and then wait", 30),
            (Lines{"To try it, run", "`./lab run 1 echo` and then", "wait"}));
  EXPECT_EQ(fold("  compare it   ./lab compare 4a", 26),
            (Lines{"  compare it", "  ./lab compare 4a"}));
}

TEST(Fold, ContinuesACommandThatIsWiderThanTheScreenAsAShellWould) {
  EXPECT_EQ(fold("./lab replay 4 Election.RandomFaults --seed 1001 --why votes_", 30),
            (Lines{"./lab replay 4 \\", "Election.RandomFaults --seed \\", "1001 --why votes_"}));
}

TEST(Fold, IndentsTheRestOfAListItemAndCountsCharacters) {
  EXPECT_EQ(fold("- 2³² − 1 is the last one", 12), (Lines{"- 2³² − 1 is", "  the last", "  one"}));
}

TEST(Fold, NarrowsTheGapsInPseudocodeFirst) {
  EXPECT_EQ(fold("  if n > max:          give up", 25), Lines{"  if n > max:     give up"});
}

TEST(Fold, KeepsACaretBelowItsCharacter) {
  const std::string caret = "      |                 ^~~";
  ASSERT_TRUE(is_caret_line(caret));
  EXPECT_EQ(fold_with_caret("    7 | int count = 1 + two;", caret, 20),
            (Lines{"    7 | int count = ", "      | 1 + two;", "      |     ^~~"}));
}

TEST(Layout, FillsAnyScreenExactly) {
  View view = failing_view(40);
  view.report += std::string(500, 'x') + '\n' + std::string(500, ' ') + "\n\x1b[2J\n";
  View with_sheet = view;
  with_sheet.sheet = {.command = "./lab replay " + std::string(90, 'y'), .text = view.report};

  for (const Screen screen : {Screen{80, 24}, Screen{200, 60}, Screen{80, 10}, Screen{20, 4}}) {
    for (const View& each : {View(), view, with_sheet, failing_view(0)}) {
      const Layout layout = lay_out(each, screen, /*scroll=*/1'000);
      EXPECT_EQ(layout.rows.size(), screen.rows);
      for (const Row& row : layout.rows) EXPECT_LE(row.text.size(), screen.columns) << row.text;
      EXPECT_FALSE(shows(layout, "\x1b"));
      EXPECT_TRUE(shows(layout, "-- "));
    }
  }
}

TEST(Layout, HasRoomForAFittedReportBelowTheGoal) {
  const std::size_t rows = room_for_report({80, 24}).rows;
  const Layout layout = lay_out(failing_view(rows), {80, 24}, 0);

  EXPECT_EQ(layout.max_scroll, 0U);
  for (const char* const text :
       {"step 2 of 6", "task 3 ... (press t)", "election.cc:10", "report 1"}) {
    EXPECT_TRUE(shows(layout, text)) << text;
  }
}

TEST(Layout, ANewTaskComesBeforeTheReport) {
  View view = failing_view(40);
  view.task = numbered_lines("task", 15);
  view.is_task_new = true;

  const Layout layout = lay_out(view, {80, 24}, 0);
  EXPECT_TRUE(shows(layout, "task 15") && shows(layout, "report 3"));
}

TEST(Layout, ALongReportBeginsAtItsTopAndScrolls) {
  const Layout first = lay_out(failing_view(40), {80, 24}, 0);
  EXPECT_TRUE(shows(first, "23 more lines"));
  EXPECT_FALSE(shows(first, "report 40"));

  EXPECT_TRUE(shows(lay_out(failing_view(40), {80, 24}, first.max_scroll), "report 40"));
}

}  // namespace
}  // namespace octet::watch
