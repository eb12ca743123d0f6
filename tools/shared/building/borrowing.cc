#include "tools/shared/building/borrowing.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "runtime/read_file.h"
#include "tools/shared/building/build.h"
#include "tools/shared/project/parts.h"

namespace octet::lab {
namespace {

bool links_part(const Part& user, const Part& used) {
  return std::ranges::contains(user.links, used.folder);
}

/// Groups the parts by the first one that links them. A part links a later one only if the latter
/// completes its classes, so our code and the student's can't be mixed within a group.
std::map<std::string, std::vector<Part>> inseparable_groups(const StageFolder& stage) {
  std::vector<Part> parts = stage.compiled_parts();
  std::ranges::sort(parts, {}, &Part::id);

  std::map<std::string, std::vector<Part>> groups;
  for (const Part& part : parts) {
    const auto first = std::ranges::find_if(
        parts, [&](const Part& user) { return user.id == part.id || links_part(user, part); });
    groups[first->id].push_back(part);
  }
  return groups;
}

/// Returns the parts that add_app() lists for a program. The small programs of apps/demo/ have no
/// such list, so we assume that they run what the student has written.
std::vector<Part> parts_of_demo(const Project& project, const StageFolder& stage,
                                const std::string& name) {
  const auto listed =
      try_read_file(build_folder(project, "dev") / stage.folder.filename() / "uses" / name);
  if (!listed) return started_parts(stage);
  std::vector<Part> parts = stage.compiled_parts();
  std::erase_if(parts, [&](const Part& part) { return listed->find(part.id) == listed->npos; });
  return parts;
}

/// A part of the main path may call an elective, as 8k may call 8c, but it never requires one.
/// Borrowing that elective would also switch it on for the rest of the program.
std::vector<Part> without_links_to_electives(const StageFolder& stage, std::vector<Part> parts) {
  for (const Part& elective : stage.compiled_parts()) {
    if (elective.on_main_path) continue;
    for (Part& part : parts) {
      if (part.on_main_path) std::erase(part.links, elective.folder);
    }
  }
  return parts;
}

/// The programs of a cluster all use the same parts, which we mention only once.
void print_once(const std::string& notice) {
  static std::set<std::string> printed;
  if (printed.insert(notice).second) fmt::print(stderr, "{}\n", notice);
}

void suggest_borrowing(std::vector<Part> missing, const std::vector<Part>& users) {
  // The electives that a part links are optional.
  std::erase_if(missing, [&](const Part& part) {
    return !part.on_main_path && !std::ranges::contains(users, part.id, &Part::id);
  });
  if (missing.empty()) return;
  print_once(fmt::format("You haven't begun {}. To borrow ours, add --on-reference.",
                         fmt::join(ids_of(missing), ", ")));
}

/// Returns the groups that the programs of `users` need and for which the tree has our solution,
/// except for the group of the part `graded`.
std::vector<std::vector<Part>> available_groups(const StageFolder& stage,
                                                const std::vector<Part>& users,
                                                const std::string& graded) {
  std::vector<std::vector<Part>> available;
  for (const auto& [id, group] : inseparable_groups(stage)) {
    const Part& first = group.front();
    const bool is_needed =
        std::ranges::any_of(users, [&](const Part& user) { return links_part(user, first); });
    const bool is_released = exists(stage.folder / "reference" / first.folder) ||
                             exists(stage.folder / "reference/plain" / first.folder);
    if (is_needed && is_released && !std::ranges::contains(group, graded, &Part::id))
      available.push_back(group);
  }
  return available;
}

bool overlaps(const std::vector<Part>& group, const std::vector<Part>& others) {
  return std::ranges::any_of(
      group, [&](const Part& part) { return std::ranges::contains(others, part.id, &Part::id); });
}

/// Returns what the programs of `users` can borrow, which excludes the group of the part `graded`.
std::vector<Part> borrowable_parts(const StageFolder& stage, const std::vector<Part>& users,
                                   const std::string& graded = "") {
  const std::vector<Part> edited = edited_parts(stage);
  std::vector<Part> borrowed;
  for (const std::vector<Part>& group : available_groups(stage, users, graded)) {
    if (!overlaps(group, edited)) borrowed.insert(borrowed.end(), group.begin(), group.end());
  }

  std::ranges::sort(borrowed, {}, &Part::id);
  return borrowed;
}

/// Returns the build's name for the solution with these parts borrowed (cmake/stage.cmake).
std::string borrowing_solution(const StageFolder& stage, const std::vector<Part>& borrowed) {
  if (borrowed.empty()) return stage.uses.empty() ? "starter" : "starter_on_reference";
  return fmt::format("starter_with_{}_on_reference", fmt::join(ids_of(borrowed), ""));
}

}  // namespace

std::vector<Part> borrowable_for_tests(const StageFolder& stage, const Part& part) {
  if (part.id == my_tests_id) return borrowable_parts(stage, started_parts(stage));
  std::vector<Part> borrowed = borrowable_parts(stage, {part}, part.id);
  // The files of a part that this one extends would contain our solution to this one as well.
  std::erase_if(borrowed,
                [&](const Part& each) { return std::ranges::contains(part.extends, each.id); });
  return borrowed;
}

std::vector<std::vector<Part>> groups_kept_by_edits(const StageFolder& stage, const Part& part) {
  const std::vector<Part> edited = edited_parts(stage);
  std::vector<std::vector<Part>> groups = available_groups(stage, {part}, part.id);
  std::erase_if(groups, [&](const std::vector<Part>& group) {
    const auto is_extended = [&](const Part& each) {
      return std::ranges::contains(part.extends, each.id);
    };
    return !overlaps(group, edited) || std::ranges::any_of(group, is_extended);
  });
  return groups;
}

std::string borrowing_grader(const StageFolder& stage, const Part& part) {
  return fmt::format("grade_{}_{}", stage.number,
                     borrowing_solution(stage, borrowable_for_tests(stage, part)));
}

std::filesystem::path build_borrowing_demo(const Project& project, const StageFolder& stage,
                                           SolutionKind kind, bool on_reference,
                                           const std::string& name, const std::string& preset) {
  if (kind != SolutionKind::starter) return build_demo(project, stage, kind, name, preset);

  const std::vector<Part> users = parts_of_demo(project, stage, name);
  const std::vector<Part> borrowed =
      borrowable_parts(stage, without_links_to_electives(stage, users));
  if (!on_reference) {
    suggest_borrowing(borrowed, users);
    return build_demo(project, stage, kind, name, preset);
  }

  if (!borrowed.empty()) {
    print_once(fmt::format("Borrowing our {}.", fmt::join(ids_of(borrowed), ", ")));
  }

  install_packages(project, {app_of(stage, name) / "packages.txt"});
  const std::string target =
      fmt::format("demo_{}_{}_{}", stage.number, name, borrowing_solution(stage, borrowed));
  return build_stage_program(project, stage, kind, target, preset);
}

}  // namespace octet::lab
