#include "tools/student/watch/subject.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "tools/shared/console/errors.h"
#include "tools/shared/lessons/steps.h"
#include "tools/shared/project/parts.h"
#include "tools/student/plan/route.h"

namespace octet::watch {
namespace {

/// These options of ./lab grade select tests, and each takes a value.
constexpr std::array<std::string_view, 3> selecting_options = {"--test", "--part", "--step"};

/// These select code that has nothing to do with the student's progress through a lesson.
constexpr std::array<std::string_view, 4> other_code = {"--my-tests", "--drill", "--reference",
                                                        "--submission"};

bool has_any(const lab::Command& options, const auto& names) {
  return std::ranges::find_first_of(options, names) != options.end();
}

Subject subject_for_part(const lab::Project& project, const std::string& id,
                         const lab::Command& options) {
  const lab::StageFolder stage = project.stage(id.substr(0, 1));
  return subject_for(project, stage, lab::select_parts(stage, {id}).front(), std::nullopt, options);
}

}  // namespace

Subject subject_for(const lab::Project& project, const lab::StageFolder& stage,
                    const std::optional<lab::Part>& part, std::optional<int> step,
                    const lab::Command& options) {
  Subject subject{.stage = stage, .part = part, .options = options};
  if (part && !has_any(options, selecting_options) && !has_any(options, other_code)) {
    subject.steps = lab::steps_of(stage, *part);
  }

  if (!subject.follows_steps()) {
    if (step) lab::add_words(subject.options, {"--step", std::to_string(*step)});
    return subject;
  }

  const int last = static_cast<int>(subject.steps.size());
  subject.step = step ? *step : plan::first_unfinished_step(project, stage, *part).value_or(last);
  if (subject.step < 1 || subject.step > last) {
    throw lab::UsageError(fmt::format("part {} has steps 1 to {}", part->id, last));
  }
  return subject;
}

std::optional<Subject> suggested_subject(const lab::Project& project, const lab::Command& options) {
  const std::optional<lab::NextStep> next = plan::what_next(project);
  if (!next) return std::nullopt;
  return subject_for_part(project, next->part, options);
}

std::optional<Subject> next_subject(const lab::Project& project, const Subject& subject) {
  if (subject.step < std::ssize(subject.steps)) {
    Subject next = subject;
    ++next.step;
    return next;
  }

  // She may leave a part unfinished, so we look ahead on her route before we go back.
  const std::vector<std::string> route = plan::route_of(project);
  const auto here = std::ranges::find(route, subject.name());
  for (auto id = here; id != route.end(); ++id) {
    Subject later = subject_for_part(project, *id, subject.options);
    if (id != here && !plan::is_done(project, *later.part)) return later;
  }

  const std::optional<Subject> suggested = suggested_subject(project, subject.options);
  return suggested && suggested->name() != subject.name() ? suggested : std::nullopt;
}

std::optional<Subject> previous_subject(const lab::Project& project, const Subject& subject) {
  if (subject.step > 1) {
    Subject previous = subject;
    --previous.step;
    return previous;
  }

  const std::vector<std::string> route = plan::route_of(project);
  const auto here = std::ranges::find(route, subject.name());
  if (!subject.follows_steps() || here == route.begin() || here == route.end()) return std::nullopt;
  return subject_for_part(project, *std::prev(here), subject.options);
}

lab::Command grade_arguments(const lab::Project& project, const Subject& subject,
                             const std::string& test) {
  lab::Command arguments = {"grade", subject.name()};
  if (!test.empty()) {
    lab::add_words(arguments, {"--test", test});
  } else if (subject.follows_steps()) {
    lab::add_words(arguments, {"--step", std::to_string(subject.step)});
  }

  for (std::size_t i = 0; i < subject.options.size(); ++i) {
    if (!test.empty() && std::ranges::contains(selecting_options, subject.options[i])) {
      ++i;  // skips the value, too
    } else {
      arguments.push_back(subject.options[i]);
    }
  }

  const bool borrows =
      subject.follows_steps() && plan::is_borrowing(project, subject.stage, *subject.part);
  if (borrows && subject.options.empty()) arguments.emplace_back("--on-reference");
  return arguments;
}

std::vector<std::filesystem::path> watched_folders(const lab::Project& project,
                                                   const Subject& subject) {
  const lab::Command& options = subject.options;
  const auto submission = std::ranges::find(options, "--submission");
  if (options.end() - submission >= 2) return {submission[1]};

  std::string solution = "starter";
  if (std::ranges::contains(options, "--reference")) solution = "reference";
  if (std::ranges::contains(options, "--drill")) solution = "drill";

  std::vector<std::filesystem::path> folders = {subject.stage.folder / solution};
  if (!subject.follows_steps()) folders.push_back(subject.stage.folder / lab::my_tests_folder);
  for (const std::string& used : subject.stage.uses) {
    const std::filesystem::path folder = project.stage(used.substr(0, 1)).folder / solution;
    if (!std::ranges::contains(folders, folder)) folders.push_back(folder);
  }
  return folders;
}

}  // namespace octet::watch
