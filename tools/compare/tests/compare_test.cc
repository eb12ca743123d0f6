#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "runtime/temporary_folder.h"
#include "tools/compare/released.h"
#include "tools/compare/table.h"
#include "tools/project/errors.h"

namespace octet::compare {
namespace {

namespace fs = std::filesystem;

/// A stage with two parts: nodes that elect a leader, and a value.
lab::StageFolder stage(const fs::path& folder = {}) {
  return {.number = 9,
          .name = "nine",
          .folder = folder,
          .parts = {{.id = "9a", .folder = "election", .title = "Election"},
                    {.id = "9b", .folder = "clock", .title = "Clock"}}};
}

PassedTest election(std::uint64_t messages) {
  return {.name = "Election.InitialElection",
          .part = "9a",
          .cost = {.work = {.runs = 2,
                            .requests = 4,
                            .messages = messages,
                            .bytes = 50 * messages,
                            .disk_writes = 6,
                            .waited_ns = 600'000'000},
                   .cpu_seconds = 0.25}};
}

PassedTest clock_test() {
  return {.name = "Clock.GoesOn", .part = "9b", .cost = {.cpu_seconds = 0.5}};
}

Measurements measurements(std::vector<PassedTest> tests) {
  return {.tests = std::move(tests), .lines = {{"9a", 120}, {"9b", 30}}};
}

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

TEST(Table, ShowsBothSidesOfEachPart) {
  const Measurements yours = measurements({election(400), clock_test()});
  const Measurements ours = measurements({election(100), clock_test()});
  const std::vector<Row> rows = rows_by_part(stage(), yours, ours);
  const std::string text = table(rows);
  EXPECT_TRUE(has(text, "9a election    200    50     10  2.50   1.50     =    300     =")) << text;
  const std::string no_messages(4 * 13 + 3, ' ');
  EXPECT_TRUE(has(text, "\n9b clock" + no_messages + "   0.50     =     30     =\n")) << text;
  EXPECT_TRUE(has(legend(rows), "\nlines        of code")) << legend(rows);
}

TEST(Table, IsAtMost100CharactersWide) {
  PassedTest test = election(123'456);
  test.name = std::string(47, 'x');
  const Measurements same = measurements({test});
  std::istringstream lines(table(rows_by_test(same, same)));
  for (std::string line; std::getline(lines, line);) EXPECT_LE(line.size(), 100U) << line;
}

TEST(Table, HasOnlyColumnsWithNumbers) {
  const Measurements values = measurements({clock_test()});
  const std::string text = table(rows_by_part(stage(), values, values));
  EXPECT_TRUE(has(text, "CPU")) << text;
  EXPECT_FALSE(has(text, "messages")) << text;
}

TEST(Table, ShowsWhatOnlyOneSolutionDoes) {
  PassedTest writes_nothing = election(100);
  writes_nothing.cost.work.disk_writes = 0;
  const std::string text =
      table(rows_by_test(measurements({writes_nothing}), measurements({election(100)})));
  EXPECT_TRUE(has(text, "     0  1.50")) << text;
}

TEST(Rows, HaveOnlyTestsThatBothPass) {
  const Measurements yours = measurements({clock_test()});
  const Measurements ours = measurements({election(100), clock_test()});
  const std::vector<Row> tests = rows_by_test(yours, ours);
  ASSERT_EQ(tests.size(), 1U);
  EXPECT_EQ(tests[0].name, "Clock.GoesOn");
  EXPECT_EQ(rows_by_part(stage(), yours, ours).size(), 1U);
}

TEST(Rows, APictureShowsAShortRunWithALargeDifference) {
  const auto row = [](std::string name, std::uint64_t yours, std::uint64_t ours) {
    return Row{.name = std::move(name),
               .yours = {.cost = election(yours).cost},
               .ours = {.cost = election(ours).cost}};
  };
  const std::vector<Row> rows{row("equal", 50, 50), row("different", 90, 30),
                              row("long", 9'000, 3)};
  EXPECT_EQ(most_different(rows)->name, "different");
  EXPECT_EQ(most_different({rows[0], rows[2]})->name, "long") << "equal runs show nothing";
  EXPECT_EQ(most_different({{.name = "a value"}}), nullptr);
  EXPECT_EQ(most_different({}), nullptr);
}

TEST(LinesOfCode, AreNeitherEmptyNorComments) {
  const TemporaryFolder folder;
  std::ofstream(folder.path() / "a.cc")
      << "// one\n\nint a;  // two\n/* three\nfour */\n  int b;\r\n";
  std::ofstream(folder.path() / "notes.txt") << "five\n";
  EXPECT_EQ(lines_of_code(folder.path()), 2U);
  EXPECT_EQ(lines_of_code(folder.path() / "missing"), 0U);
}

TEST(Released, MeasurementsAreInTheStagesFolder) {
  const TemporaryFolder folder;
  EXPECT_FALSE(released_measurements(stage(folder.path())));
  std::ofstream(folder.path() / "measured.json") << R"({"lines": {"9a": 120}, "tests": [
      {"name": "Election.InitialElection", "part": "9a", "work": {"runs": 1, "requests": 0, "messages": 7,
       "bytes": 70, "disk_writes": 2, "waited_ns": 5}}]})";
  const auto measured = released_measurements(stage(folder.path()));
  ASSERT_TRUE(measured);
  EXPECT_EQ(measured->lines.at("9a"), 120U);
  EXPECT_EQ(measured->tests.at(0).cost.work.messages, 7U);
  std::ofstream(folder.path() / "measured.json") << "{\"lines\": ";
  EXPECT_THROW(released_measurements(stage(folder.path())), lab::Failure);
}

}  // namespace
}  // namespace octet::compare
