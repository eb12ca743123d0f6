#include "tools/student/plan/route.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "runtime/contains.h"
#include "tools/shared/project/parts.h"
#include "tools/student/drill/drills.h"
#include "tools/student/plan/pace.h"

namespace octet::plan {
namespace {

namespace fs = std::filesystem;

using lab::Part;
using lab::StageFolder;

bool is_begun(const StageFolder& stage, const std::string& id) {
  return contains(started_parts(stage), id, &Part::id);
}

lab::Grade last_grade(const lab::Project& project, const StageFolder& stage) {
  return lab::SavedGrades(project).last(stage.number).value_or(lab::Grade());
}

/// Returns the stage that the student has graded or edited most recently.
StageFolder current_stage(const lab::Project& project) {
  constexpr auto never = fs::file_time_type::min();
  const std::vector<StageFolder> stages = project.stages();
  StageFolder current = stages.front();
  auto latest = never;

  for (const StageFolder& stage : stages) {
    const auto activity = std::max(lab::SavedGrades(project).saved_at(stage.number).value_or(never),
                                   started_parts(stage).empty() ? never : last_edit(stage));
    if (activity == never || activity < latest) continue;
    latest = activity;
    current = stage;
  }
  return current;
}

/// Returns the parts of the latest grading run, followed by those that are begun but not graded.
std::vector<std::string> parts_in_progress(const StageFolder& stage, const lab::Grade& grade) {
  std::vector<Part> parts;
  std::ranges::copy_if(stage.parts, std::back_inserter(parts), [&](const Part& part) {
    return std::ranges::any_of(grade.tests, [&](const lab::TestResult& test) {
      return test.part == part.id && !test.earlier && test.part_state != lab::PartState::not_begun;
    });
  });
  // A part that extends another's files looks begun as soon as that one is, so we count it only if
  // it was graded by itself.
  if (parts.size() > 1)
    std::erase_if(parts, [](const Part& part) { return !part.extends.empty(); });
  for (const Part& part : started_parts(stage)) {
    if (part.extends.empty() && !grade.has_tests_of(part.id)) parts.push_back(part);
  }
  return ids_of(parts);
}

/// Whether the part builds on one that the student has skipped and whose reference she has.
bool should_borrow(const lab::Project& project, const StageFolder& stage, const Part& part) {
  return std::ranges::any_of(part.needs, [&](const std::string& id) {
    return contains(stage.uses, id) && !is_begun(project.stage(id.substr(0, 1)), id) &&
           has_reference(project, id);
  });
}

/// Returns nullopt if all of the part's steps pass.
std::optional<lab::NextStep> next_in_part(const lab::Project& project, const StageFolder& stage,
                                          const Part& part) {
  lab::Grade grade = last_grade(project, stage);
  if (should_borrow(project, stage, part)) grade.options = " --on-reference";
  if (grade.tests.empty() && is_begun(stage, part.id)) {
    return lab::NextStep{.headline = "grade your work so far",
                         .details = fmt::format("./lab grade {}{}", stage.number, grade.options)};
  }
  return next_step(stage, grade, {part});
}

/// Returns the next step of the first unfinished part, if there is one.
std::optional<lab::NextStep> next_in_parts(const lab::Project& project,
                                           const std::vector<std::string>& ids) {
  for (const std::string& id : ids) {
    const StageFolder stage = project.stage(id.substr(0, 1));
    if (auto next = next_in_part(project, stage, select_parts(stage, {id}).front())) return next;
  }
  return std::nullopt;
}

/// Parts in the order that we suggest them. A student who has skipped ahead goes on from there, and
/// returns to earlier stages last.
struct Position {
  std::vector<std::string> in_progress;
  std::vector<std::string> ahead;   // the route from her current stage onward
  std::vector<std::string> behind;  // the route before that stage
};

Position position_on_route(const lab::Project& project) {
  const StageFolder current = current_stage(project);
  const std::vector<std::string> route = route_of(project);
  const auto here =
      std::ranges::find_if(route, [&](const auto& id) { return std::stoi(id) >= current.number; });
  return {.in_progress = parts_in_progress(current, last_grade(project, current)),
          .ahead = {here, route.end()},
          .behind = {route.begin(), here}};
}

/// Names the stage's page of demos. Its first command needs only the stage's parts on the main
/// path, so we show that too once they are done, unless it takes arguments that the page has to
/// explain.
std::string demo_of(const StageFolder& stage, bool is_path_done, const std::string& options) {
  const fs::path page = "lessons/try-it.md";
  const std::string shown = stage.folder.filename() / page;
  const auto commands =
      lab::Page::load(stage.folder / page).find_all(R"(\n(?:\$ )?(\./lab (?:run|cluster|up) .*))");
  if (!is_path_done || commands.empty() || commands.front().find(" -- ") != std::string::npos)
    return "see " + shown;
  return fmt::format("{}{}\n               as described in {}", commands.front(), options, shown);
}

}  // namespace

std::vector<std::string> default_route(const lab::Project& project) {
  const std::vector<StageFolder> stages = project.stages();
  const auto assigned =
      lab::Page::load(project.root() / "deadlines.txt").find_all(R"([:,] (\d[a-z])\b)");
  const bool is_selection =
      !assigned.empty() ||
      std::ranges::any_of(stages, [](const StageFolder& stage) { return !stage.left_out.empty(); });

  std::vector<std::string> route;
  for (const StageFolder& stage : stages) {
    for (const Part& part : stage.parts) {
      if (is_selection ? !part.challenge : part.on_main_path) route.push_back(part.id);
    }
  }

  std::ranges::stable_sort(route, {},
                           [&](const auto& id) { return std::ranges::find(assigned, id); });
  return route;
}

std::vector<std::string> route_of(const lab::Project& project) {
  std::vector<std::string> route = planned_parts(project);
  if (!route.empty() && !exists(project.root() / "deadlines.txt")) return route;
  for (const std::string& id : default_route(project)) {
    if (!contains(route, id)) route.push_back(id);
  }
  return route;
}

bool is_done(const lab::Project& project, const Part& part) {
  const auto grade = lab::SavedGrades(project).last(std::stoi(part.id));
  return grade && grade->score_of(part.id) + grade->hidden_points(part.id) >= part.points;
}

fs::file_time_type last_edit(const StageFolder& stage) {
  auto latest = fs::file_time_type::min();
  std::error_code broken_link;  // ignores dangling symlinks, such as Emacs lock files
  for (const auto& file : fs::recursive_directory_iterator(stage.folder / "starter")) {
    latest = std::max(latest, file.last_write_time(broken_link));
  }
  return latest;
}

std::optional<lab::NextStep> what_next(const lab::Project& project) {
  const Position position = position_on_route(project);
  for (const auto& ids : {position.in_progress, position.ahead, position.behind}) {
    if (auto next = next_in_parts(project, ids)) return next;
  }
  return std::nullopt;
}

std::string why_go_back(const lab::Project& project) {
  const auto [in_progress, ahead, behind] = position_on_route(project);
  const auto all_pass = [&](const auto& ids) { return !next_in_parts(project, ids); };
  if (ahead.empty() || !all_pass(in_progress) || !all_pass(ahead) || all_pass(behind)) return "";
  return fmt::format(
      "Congratulations on finishing {}! All that remains on your path are the earlier\n"
      "parts that you skipped or haven't completed.\n",
      ahead.back());
}

std::string things_to_try(const lab::Project& project, const StageFolder& stage, const Part& part) {
  const bool has_borrowed = last_grade(project, stage).options.starts_with(" --on-reference");
  const char* const borrow =
      has_borrowed || should_borrow(project, stage, part) ? " --on-reference" : "";

  std::vector<Part> left = stage.parts;
  std::erase_if(left, [&](const Part& each) { return is_done(project, each); });
  const bool is_path_done = part.on_main_path && std::ranges::none_of(left, &Part::on_main_path);

  std::string text = fmt::format(
      "Part {0} is complete. Now you can:\n"
      "  run it       {1}\n"
      "  compare it   ./lab compare {0}{2}\n",
      part.id, demo_of(stage, is_path_done, borrow), borrow);
  if (exists(drill::pool_folder(stage, part) / drill::practice_file))
    text += fmt::format("  try a drill  ./lab drill {}\n", part.id);

  std::vector<std::string> electives;
  for (const Part& other : left) {
    if (is_path_done && other.is_recommended) electives.push_back(other.id + " " + other.title);
  }
  if (!electives.empty()) text += fmt::format("  go further   {}\n", fmt::join(electives, ", or "));

  const fs::path closing = stage.folder.filename() / "lessons/real-systems/README.md";
  if (is_path_done && exists(project.root() / closing))
    text += fmt::format(
        "\nYou have reached the end of the main path. To see where it leads, read\n{}\n",
        closing.string());
  return text;
}

}  // namespace octet::plan
