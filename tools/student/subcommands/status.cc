#include <fmt/format.h>

#include <algorithm>
#include <regex>

#include "tools/shared/console/terminal.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/grades.h"
#include "tools/shared/grading/open_drills.h"
#include "tools/shared/project/parts.h"
#include "tools/student/plan/pace.h"
#include "tools/student/plan/route.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

/// Shows the stage's score, and those of its graded parts that are begun or on the `route`.
void show(const StageFolder& stage, const std::optional<Grade>& grade,
          const std::vector<std::string>& route) {
  const std::vector<std::string> begun = ids_of(started_parts(stage));
  if (!grade) {
    fmt::print("stage {}  {:<14} {}  {}not graded yet\n", stage.number, stage.name, bar(0, 1),
               begun.empty() ? "" : "begun, but ");
    return;
  }

  const int full = stage.points();  // not the saved total, since an update may have added parts
  const double score = grade->score().value();
  fmt::print("stage {}  {:<14} {} {:>5} of {}\n", stage.number, stage.name, bar(score, full), score,
             full);

  for (const Part& part : stage.parts) {
    const bool matters =
        std::ranges::contains(route, part.id) || std::ranges::contains(begun, part.id);
    if (!matters || !grade->has_tests_of(part.id)) continue;
    const double earned = grade->score_of(part.id).value();
    const Points hidden = grade->hidden_points(part.id);
    fmt::print("           part {:<9} {} {:>5} of {}{}\n", part.id, bar(earned, part.points),
               earned, part.points,
               hidden > 0 ? fmt::format(", but hidden tests decide {}", hidden) : "");
  }
}

/// Prints the first upcoming deadline in deadlines.txt that includes an unfinished part.
void show_deadline(const Project& project, plan::Date today) {
  std::string done;
  for (const StageFolder& stage : project.stages()) {
    for (const Part& part : stage.parts) done += plan::is_done(project, part) ? "|" + part.id : "";
  }

  const std::regex finished(".*:([, ]" + done + ")+");
  for (const auto& line : lines_of(try_read_file(project.root() / "deadlines.txt").value_or(""))) {
    if (line < plan::to_string(today) || regex_match(line, finished)) continue;
    fmt::print("\nNext deadline: {}\n", line);
    return;
  }
}

void show_route(const Project& project, const std::vector<std::string>& route) {
  const std::vector<plan::Task> tasks = plan::named_tasks(project.stages(), route);
  std::vector<plan::Task> left = tasks;
  std::erase_if(left, [&](const plan::Task& task) { return plan::is_done(project, task.part); });
  fmt::print("\nParts done on your path: {} of {}", tasks.size() - left.size(), tasks.size());
  if (!left.empty()) fmt::print("; the rest should take about {} hours", plan::hours_of(left));
  fmt::print("\n");
}

void show_open_drills(const Project& project) {
  for (const StageFolder& stage : project.stages()) {
    const std::optional<OpenDrill> drill = find_open_drill(project, stage);
    if (drill) fmt::print("Drill {0} is open. To continue: ./lab drill {0}\n", drill->name);
  }
}

}  // namespace

int show_status(const Project& project) {
  const SavedGrades saved(project);
  const std::vector<std::string> route = plan::route_of(project);
  for (const StageFolder& stage : project.stages()) {
    if (stage.parts.empty()) continue;
    std::optional<Grade> grade = saved.last(stage.number);
    if (grade) grade = without_abandoned_parts(*grade, stage);
    show(stage, grade, route);

    const auto graded = saved.saved_at(stage.number);
    if (graded && plan::last_edit(stage) > *graded)
      fmt::print("           (your files have changed since)\n");
  }

  show_route(project, route);
  const auto now = std::chrono::system_clock::now();
  // We use the date at UTC-12, the last time zone to finish a day, so that a deadline stays visible
  // until it has passed everywhere.
  show_deadline(project, floor<std::chrono::days>(now - std::chrono::hours(12)));

  const std::string pace = plan::pace(project, floor<std::chrono::days>(now));
  if (!pace.empty()) fmt::print("\n{}\n", pace);
  const std::optional<NextStep> next = plan::what_next(project);
  fmt::print("\n{}Next: {}\n", plan::why_go_back(project),
             next ? next->text() : "nothing; you have finished every part on your path");
  if (next) fmt::print("All of that on one screen: ./lab watch\n");
  show_open_drills(project);
  fmt::print("All commands: ./lab --help\n");
  return 0;
}

}  // namespace octet::lab
