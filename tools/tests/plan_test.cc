#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <regex>
#include <set>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/grades.h"
#include "tools/shared/lessons/page.h"
#include "tools/student/plan/formats.h"
#include "tools/student/plan/pace.h"

namespace octet::plan {
namespace {

using Words = std::vector<std::string>;

/// Temporary project with this build's stages but without any grades.
class Tree {
 public:
  Tree() {
    lab::write_with_folders(folder_.path() / "build/dev/stages.json",
                            read_file(OCTET_BUILD "/stages.json"));
    for (const lab::StageFolder& stage : project().stages()) {
      std::filesystem::create_symlink(OCTET_ROOT / stage.folder.filename(), stage.folder);
    }
  }
  lab::Project project() const { return lab::Project(folder_.path()); }
  std::vector<Task> tasks(const Words& words, bool challenges = false) const {
    return select_tasks(project().stages(), words, challenges);
  }

 private:
  TemporaryFolder folder_;
};

Words ids_of(const std::vector<Task>& tasks) {
  Words ids;
  for (const Task& task : tasks) ids.push_back(task.part.id);
  return ids;
}

Words matches(const std::string& text, const char* pattern) {
  const std::regex wanted(pattern);
  return {std::sregex_token_iterator(text.begin(), text.end(), wanted), {}};
}

TEST(Plan, IncludesPrerequisites) {
  const Tree tree;
  EXPECT_EQ(ids_of(tree.tasks({"1c"})), (Words{"1a", "1c"}));
  EXPECT_EQ(tree.tasks({"1c"}).front().needed_by, "1c");
  EXPECT_THROW(tree.tasks({"1z"}), lab::UsageError);
}

TEST(Plan, EachPartNeedsOnlyEarlierOnesAndHasItsHoursAndAReadingOnItsPage) {
  const Tree tree;
  std::set<std::string> earlier;
  for (const Task& task : tree.tasks({}, /*challenges=*/true)) {
    for (const std::string& id : task.part.needs) EXPECT_TRUE(earlier.contains(id)) << task.part.id;
    earlier.insert(task.part.id);
    const std::string page = read_file(task.page);
    EXPECT_NE(page.find(fmt::format("about {} hours", task.part.hours)), page.npos) << task.part.id;
    EXPECT_NE(lab::Page(page).first_reading(), "") << task.part.id;
  }
}

TEST(Plan, TheMainPathNeedsNoElective) {
  for (const Task& task : Tree().tasks({"path"}))
    EXPECT_TRUE(task.part.on_main_path) << task.part.id;
}

TEST(Plan, TheReadmeListsTheMainPathAndTheRecommendedElectives) {
  for (const lab::StageFolder& stage : Tree().project().stages()) {
    Words path;
    Words electives;
    for (const lab::Part& part : stage.parts) {
      if (part.on_main_path) path.push_back(part.id);
      if (part.is_recommended) electives.push_back(part.id);
    }
    const std::string cells =
        fmt::format("| {} | {} |\n", fmt::join(path, ", "), fmt::join(electives, ", "));
    EXPECT_NE(read_file(OCTET_ROOT "/README.md").find(cells), std::string::npos) << cells;
  }
}

TEST(Plan, TheTablesOfTheStagesMarkTheMainPath) {
  const Tree tree;
  for (const Task& task : tree.tasks({}, /*challenges=*/true)) {
    const char* const elective =
        task.part.is_recommended ? "| recommended elective |" : "| elective |";
    for (const auto& row : lab::lines_of(read_file(task.page.parent_path() / "../../README.md"))) {
      if (!row.starts_with("| [" + task.part.id)) continue;
      EXPECT_PRED_FORMAT2(testing::IsSubstring,
                          task.part.on_main_path ? "| **main path** |" : elective, row);
    }
  }
}

TEST(Plan, ALongPartContinuesInTheNextWeek) {
  const std::vector<Task> tasks = {{.part = {.id = "a", .folder = "", .title = "", .hours = 3}},
                                   {.part = {.id = "b", .folder = "", .title = "", .hours = 8}}};
  const std::vector<Week> weeks = schedule(tasks, 5, read_date("2027-12-27"));
  ASSERT_EQ(weeks.size(), 3U);
  EXPECT_EQ(weeks[0].portions[1].hours, 2);
  EXPECT_FALSE(weeks[1].portions[0].begins() || weeks[1].portions[0].ends());
  EXPECT_TRUE(weeks[2].portions[0].ends());
  EXPECT_EQ(to_string(*weeks[1].first_day), "2028-01-03");
}

TEST(Plan, ADateMustExist) {
  for (const char* text : {"2027-02-30", "2027-2-1", "2027-02-01x", "tomorrow", ""}) {
    EXPECT_FALSE(read_date(text)) << text;
  }
}

TEST(Plan, TheLinesOfACalendarAreShort) {
  const Tree tree;
  const std::string calendar =
      as_calendar(schedule(tree.tasks({}), 13, read_date("2027-02-01")), "/a");
  for (const std::string& line : lab::lines_of(calendar)) EXPECT_LE(line.size(), 75U) << line;
}

TEST(Plan, TheWeeksOfAMovedTermKeepTheirUids) {
  const Tree tree;
  const auto uids = [&](const char* from, const char* course = "/a") {
    return matches(as_calendar(schedule(tree.tasks({}), 13, read_date(from)), course), "UID:.*");
  };
  EXPECT_FALSE(uids("2027-02-01").empty());
  EXPECT_EQ(uids("2027-02-01"), uids("2027-02-02"));
  EXPECT_NE(uids("2027-02-01"), uids("2027-02-01", "/b"));
}

TEST(Plan, ThePaceComparesPointsWithTheDate) {
  const Tree tree;
  const Date first_day = *read_date("2027-02-01");
  const auto on_day = [&](int day) {
    return pace(tree.project(), first_day + std::chrono::days(day));
  };

  EXPECT_EQ(on_day(0), "");
  const std::vector<Task> tasks = tree.tasks({"1b"});  // 1a takes 12 hours and 1b takes 11
  save_plan(tree.project(), tasks, 6, first_day);

  EXPECT_EQ(on_day(-1), "Your plan begins on 2027-02-01.");
  EXPECT_EQ(on_day(14),
            "Week 3 of your plan; you are 2 weeks behind: 0 of 23 hours are done, and 12 are due.");

  lab::SavedGrades(tree.project())
      .save({.stage = 1, .parts = {{"1a", 25, {{"A.B", 1}}}}, .tests = {{"A.B", "1a", true}}});
  EXPECT_NE(on_day(0).find("2 weeks ahead"), std::string::npos) << on_day(0);
  EXPECT_NE(on_day(14).find("on schedule"), std::string::npos) << on_day(14);
}

/// Each syllabus consists of a command followed by milestone rows: "| 3 to 4 | 2a, 2c | 11 | ...".
TEST(Plan, TheSyllabusesAddUp) {
  const Tree tree;
  const Words programmes = matches(read_file(OCTET_ROOT "/docs/learn/syllabus.md"),
                                   R"(\./lab plan --weeks.*|\| \d+ .*\| \d.*)");
  ASSERT_GT(programmes.size(), 3U);

  std::vector<Task> left;
  int hours_per_week = 0;
  int done = 0;
  for (const std::string& line : programmes) {
    std::smatch found;
    if (std::regex_search(line, found,
                          std::regex(R"(--weeks (\d+) --hours (\d+)(?: --only (\S+))?)"))) {
      EXPECT_EQ(ids_of(left), Words()) << "the previous syllabus has no row for these parts";
      left = tree.tasks(matches(found[3], "[^,]+"), line.ends_with("--challenges"));
      std::erase_if(left, [&](const Task& task) {  // an instructor's own part need not be listed
        const auto overview = task.page.parent_path() / "../../README.md";
        return read_file(overview).find(task.part.page()) == std::string::npos;
      });
      hours_per_week = std::stoi(found[2]);
      done = 0;
      EXPECT_EQ(schedule(left, hours_per_week, {}).back().number, std::stoi(found[1])) << line;
      continue;
    }

    ASSERT_TRUE(std::regex_search(
        line, found, std::regex(R"((?=(\d+))[^|]*?(\d+) \| (?=(\w+))[^|]*?(\w+) \| (\d+) )")))
        << line;
    const auto last =
        std::ranges::find(left, found.str(4), [](const Task& task) { return task.part.id; });
    ASSERT_TRUE(last != left.end() && left.front().part.id == found.str(3)) << line;

    const int hours = hours_of({left.begin(), last + 1});
    EXPECT_EQ(fmt::format("{} to {}, {} hours", found.str(1), found.str(2), found.str(5)),
              fmt::format("{} to {}, {} hours", done / hours_per_week + 1,
                          (done + hours - 1) / hours_per_week + 1, hours))
        << line;
    done += hours;
    left.erase(left.begin(), last + 1);
  }
  EXPECT_EQ(ids_of(left), Words());
}

}  // namespace
}  // namespace octet::plan
