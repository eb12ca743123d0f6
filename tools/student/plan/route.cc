#include "tools/student/plan/route.h"

#include <fmt/format.h>

#include <algorithm>

#include "tools/shared/project/parts.h"
#include "tools/student/plan/pace.h"

namespace octet::plan {
namespace {

namespace fs = std::filesystem;

using lab::Part;
using lab::StageFolder;

bool is_begun(const StageFolder& stage, const std::string& id) {
  return std::ranges::contains(started_parts(stage), id, &Part::id);
}

lab::Grade last_grade(const lab::Project& project, const StageFolder& stage) {
  const std::optional<lab::Grade> grade = lab::SavedGrades(project).last(stage.number);
  return grade ? without_abandoned_parts(*grade, stage) : lab::Grade();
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
    return std::ranges::contains(stage.uses, id) && !is_begun(project.stage(id.substr(0, 1)), id) &&
           has_reference(project, id);
  });
}

/// Returns nullopt if all of the part's steps pass.
std::optional<lab::NextStep> next_in_part(const lab::Project& project, const StageFolder& stage,
                                          const Part& part) {
  lab::Grade grade = last_grade(project, stage);
  if (should_borrow(project, stage, part)) grade.options = " --on-reference";
  if (grade.tests.empty() && is_begun(stage, part.id)) {
    return lab::NextStep{.part = part.id,
                         .headline = "grade your work so far",
                         .details = fmt::format("./lab grade {}{}", stage.number, grade.options),
                         .needs_grading = true};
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
    if (!std::ranges::contains(route, id)) route.push_back(id);
  }
  return route;
}

bool is_done(const lab::Project& project, const Part& part) {
  const auto grade = lab::SavedGrades(project).last(std::stoi(part.id));
  return grade && grade->score_of(part.id) + grade->hidden_points(part.id) >= part.points &&
         is_begun(project.stage(part.id.substr(0, 1)), part.id);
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

std::optional<int> first_unfinished_step(const lab::Project& project, const StageFolder& stage,
                                         const Part& part) {
  return current_step(steps_of(stage, part), last_grade(project, stage), part.id);
}

std::string why_go_back(const lab::Project& project) {
  const auto [in_progress, ahead, behind] = position_on_route(project);
  const auto all_pass = [&](const auto& ids) { return !next_in_parts(project, ids); };
  if (ahead.empty() || !all_pass(in_progress) || !all_pass(ahead) || all_pass(behind)) return "";
  return "Only parts that you skipped or left unfinished remain on your path.\n";
}

bool is_borrowing(const lab::Project& project, const StageFolder& stage, const Part& part) {
  return last_grade(project, stage).options.starts_with(" --on-reference") ||
         should_borrow(project, stage, part);
}

}  // namespace octet::plan
