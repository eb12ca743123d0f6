#include "tools/student/compare/our_files.h"

#include <algorithm>

#include "runtime/read_file.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/plain.h"

namespace octet::compare {
namespace {

bool is_in_own_folder(const std::string& file, const lab::StageFolder& stage,
                      const lab::Part& part) {
  return std::ranges::any_of(stage.compiled_parts(), [&](const lab::Part& each) {
    const bool is_own = each.id == part.id || std::ranges::contains(part.extends, each.id);
    return is_own && file.starts_with(each.folder + '/');
  });
}

/// Whether the next part of the main path builds on this one, and has yet to pass any test.
bool has_unbegun_sequel(const lab::StageFolder& stage, const lab::Part& part,
                        const lab::Grade& grade) {
  const auto sequel = std::ranges::find_if(stage.parts, [&](const lab::Part& other) {
    return other.on_main_path && other.id > part.id &&
           std::ranges::contains(other.links, part.folder);
  });
  if (sequel == stage.parts.end()) return false;

  return std::ranges::none_of(grade.tests, [&](const lab::TestResult& test) {
    return test.part == sequel->id && test.passed;
  });
}

}  // namespace

std::vector<StepChanges> read_steps(const lab::Project& project, const lab::StageFolder& stage,
                                    const lab::Part& part) {
  std::vector<StepChanges> steps;
  for (int step = 1; const auto text = try_read_file(stage.folder / released_step_diff(part, step));
       ++step) {
    steps.push_back(lab::parse_json(*text).get<StepChanges>());
  }
  if (!steps.empty() || !has_steps(stage, part)) return steps;

  const lab::Captured printed = lab::capture({build_tool(project, "print_step_diff"), part.id});
  if (printed.status != 0) throw lab::Failure(lab::last_line(printed.output));
  return lab::parse_json(printed.output).get<std::vector<StepChanges>>();
}

lab::SolutionFiles our_files(const lab::StageFolder& stage, const lab::Part& part,
                             const std::vector<StepChanges>& steps, const lab::Grade& grade) {
  lab::SolutionFiles finished = lab::read_sources(reference_for(stage, part));
  lab::SolutionFiles ours;
  for (const lab::SolutionFiles& files : {finished, lab::read_sources(stage.folder / "starter")}) {
    for (const auto& [name, text] : files) {
      if (is_in_own_folder(name, stage, part)) ours[name] = finished[name];
    }
  }

  const bool stops_here = has_unbegun_sequel(stage, part, grade);
  for (const StepChanges& step : steps) {
    for (const auto& [name, change] : step) ours[name] = stops_here ? change.after : finished[name];
  }
  return ours;
}

}  // namespace octet::compare
