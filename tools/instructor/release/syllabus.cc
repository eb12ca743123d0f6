#include "tools/instructor/release/syllabus.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "tools/instructor/release/hand_in_page.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/plain.h"
#include "tools/student/plan/term.h"

namespace octet::release {
namespace {

int stage_of(const std::string& id) {
  return std::stoi(id);
}

bool has_part(const Contents& contents, const std::string& id) {
  const auto names_it = [&](const std::string& word) {
    return word == id || word == std::to_string(stage_of(id));
  };
  return stage_of(id) <= contents.through && std::ranges::none_of(contents.left_out, names_it);
}

enum class Reference { plain, full };

/// Whether `part` is an elective that a plain reference replaces with a placeholder.
bool has_placeholder(const lab::StageFolder& stage, const lab::Part& part) {
  const auto links_it = [&](const lab::Part& other) {
    return std::ranges::contains(other.links, part.folder) && has_plain_reference(stage, other);
  };
  return !part.on_main_path && std::ranges::any_of(stage.compiled_parts(), links_it);
}

/// Adds `part` and its transitive dependencies to `ids`. A plain reference links no electives.
void add_with_needs(const Stages& stages, const lab::Part& part, Reference reference,
                    std::set<std::string>& ids) {
  if (!ids.insert(part.id).second) return;
  for (const lab::StageFolder& stage : stages) {
    for (const lab::Part& other : stage.compiled_parts()) {
      const bool is_linked = std::ranges::contains(part.links, other.folder) &&
                             (reference == Reference::full || !has_placeholder(stage, other));
      if (is_linked || std::ranges::contains(part.needs, other.id))
        add_with_needs(stages, other, reference, ids);
    }
  }
}

/// Returns the parts whose solutions are revealed by the electives in `solved`, since those build
/// on the full reference or, like 5c, contain a copy of it.
std::set<std::string> revealed_by_electives(const Stages& stages,
                                            const std::set<std::string>& solved) {
  std::set<std::string> revealed;
  for (const lab::StageFolder& stage : stages) {
    for (const lab::Part& part : stage.compiled_parts()) {
      if (solved.contains(part.id) && !part.on_main_path)
        add_with_needs(stages, part, Reference::full, revealed);
    }
  }
  return revealed;
}

/// Throws UsageError if a part depends on one that students won't have. The message lists every
/// affected part, so that the instructor can fix them all at once.
void check_needs(const Stages& stages, Contents contents) {
  const std::set<std::string> solved = solved_parts(stages, contents);
  std::string problem;
  std::vector<std::string> blocked;

  for (const lab::StageFolder& stage : stages) {
    for (const lab::Part& part : stage.parts) {
      const auto lacking = std::ranges::find_if(part.needs, [&](const std::string& id) {
        const bool is_solved = stage_of(id) < stage.number && solved.contains(id);
        return !has_part(contents, id) && !is_solved;
      });
      if (lacking == part.needs.end()) continue;

      if (blocked.empty()) problem = fmt::format("part {} needs {}; ", part.id, *lacking);
      if (blocked.empty() && stage_of(*lacking) < stage.number) {
        problem += fmt::format("hand out ours with --solutions {}, or ", *lacking);
      }
      blocked.push_back(part.id);
      contents.left_out.push_back(part.id);
    }
  }

  if (blocked.empty()) return;
  throw lab::UsageError(fmt::format("{}leave out {}, too", problem, fmt::join(blocked, ", ")));
}

/// Requires a core part in each stage, since plans, progress and class reports are based on core
/// points.
void check_cores(const Stages& stages) {
  for (const lab::StageFolder& stage : stages) {
    if (stage.parts.empty() || !std::ranges::all_of(stage.parts, &lab::Part::challenge)) continue;
    throw lab::UsageError(fmt::format(
        "stage {0} would have only challenges; keep one of its other parts, or leave it out",
        stage.number));
  }
  if (std::ranges::all_of(stages, [](const auto& stage) { return stage.parts.empty(); })) {
    throw lab::UsageError("all parts of these stages are left out; name a later stage");
  }
}

}  // namespace

Stages syllabus(const Stages& all, const Contents& contents) {
  plan::select_tasks(all, contents.left_out, /*challenges=*/true);  // rejects unknown words

  Stages stages;
  for (lab::StageFolder stage : all) {
    if (stage.number > contents.through) break;
    for (const lab::Part& part : std::exchange(stage.parts, {})) {
      (has_part(contents, part.id) ? stage.parts : stage.left_out).push_back(part);
    }
    stages.push_back(std::move(stage));
  }

  check_needs(stages, contents);
  check_cores(stages);
  return stages;
}

std::set<std::string> solved_parts(const Stages& stages, const Contents& contents) {
  std::set<std::string> needed, solved;
  for (const lab::StageFolder& stage : stages) {
    for (const lab::Part& part : stage.compiled_parts()) {
      if (has_part(contents, part.id)) add_with_needs(stages, part, Reference::plain, needed);
      if (std::ranges::contains(contents.solved_parts, part.id))
        add_with_needs(stages, part, Reference::plain, solved);
    }
  }

  std::erase_if(needed, [&](const std::string& id) { return stage_of(id) > contents.solutions; });
  solved.merge(needed);
  solved.merge(revealed_by_electives(stages, solved));
  return solved;
}

std::vector<std::string> all_but(const Stages& all, const std::vector<std::string>& only) {
  const std::vector<plan::Task> tasks = plan::named_tasks(all, only);
  std::vector<std::string> words;
  for (const lab::StageFolder& stage : all) {
    std::vector<std::string> ids;
    for (const lab::Part& part : stage.parts) {
      const auto is_it = [&](const plan::Task& task) { return task.part.id == part.id; };
      if (std::ranges::none_of(tasks, is_it)) ids.push_back(part.id);
    }
    if (ids.size() == stage.parts.size()) ids = {std::to_string(stage.number)};
    words.insert(words.end(), ids.begin(), ids.end());
  }
  return words;
}

void follow_course(const plan::Course& course, Contents& contents) {
  contents.has_hints = course.hints;
  contents.has_tutor_instructions = course.tutor_instructions;
  contents.safety_cap = course.safety_cap;
  contents.deadlines = plan::deadlines_of(course);
  contents.hand_in_page = hand_in_page(course);

  contents.hidden_tests = contents.hidden_later = {};
  for (const plan::Assignment& assignment : course.assignments) {
    const bool is_later = assignment.stage.number > contents.through;
    lab::add_words(is_later ? contents.hidden_later : contents.hidden_tests, assignment.hidden);
  }
}

Contents itemized(const Stages& all, Contents contents) {
  contents.parts.clear();
  for (const lab::StageFolder& stage : all) {
    for (const lab::Part& part : stage.parts) {
      if (has_part(contents, part.id)) contents.parts.push_back(part.id);
    }
  }

  const std::set<std::string> solved = solved_parts(all, contents);
  contents.solved_parts.assign(solved.begin(), solved.end());
  contents.solutions = 0;
  return contents;
}

int last_stage(const Stages& stages) {
  int last = 0;
  for (const lab::StageFolder& stage : stages) last = stage.parts.empty() ? last : stage.number;
  return last;
}

}  // namespace octet::release
