#include "tools/instructor/class/grading/preconditions.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "tools/shared/console/errors.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/parts.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

using Names = std::set<fs::path>;

Names names_in_starter(const lab::StageFolder& stage) {
  Names names;
  for (const fs::path& file : lab::tree_files(stage.folder / "starter", {".h", ".cc"})) {
    names.insert(file.filename());
  }
  return names;
}

Names submitted_names(const Student& student) {
  Names names;
  if (student.attempts.empty()) return names;
  for (const std::string& file : student.attempts.back().own) {
    names.insert(fs::path(file).filename());
  }
  return names;
}

std::ptrdiff_t count_common(const Names& one, const Names& other) {
  return std::ranges::count_if(one, [&](const fs::path& name) { return other.contains(name); });
}

}  // namespace

void check_tree(const lab::Project& project, const lab::StageFolder& stage) {
  lab::check_has_parts(stage);
  const auto is_released = [&](const std::string& id) { return lab::has_reference(project, id); };
  if (!stage.uses.empty() && std::ranges::none_of(stage.uses, is_released)) {
    lab::check_reference(project, stage.uses.back());
  }
  lab::check_earlier_references(project, stage);
}

void check_starter(const lab::StageFolder& stage) {
  const fs::path starter = stage.folder.filename() / "starter";
  const lab::Captured changes =
      lab::capture({"git", "-C", stage.folder, "status", "--porcelain", "--", "starter"});
  if (changes.status == 0 && !changes.output.empty()) {
    throw lab::Failure(
        fmt::format("{0} has uncommitted changes, which would be graded in place of missing files; "
                    "stash them first: git stash push -u -- {0}",
                    starter.string()));
  }

  const std::vector<std::string> edited = lab::edited_folders(stage);
  for (const lab::Part& part : stage.compiled_parts()) {
    if (!std::ranges::contains(edited, part.folder)) continue;
    throw lab::Failure(
        fmt::format("{0}/ has changed, and would be graded in place of missing files\n"
                    "  to find the commit to undo:  git log -- {0}\n"
                    "  if students should get it:   ./lab test digests {1} --rewrite",
                    (starter / part.folder).string(), part.id));
  }
}

void check_stage(const lab::Project& project, const lab::StageFolder& stage,
                 const std::vector<Student>& students) {
  const Names expected = names_in_starter(stage);
  for (const lab::StageFolder& other : project.stages()) {
    const Names names = names_in_starter(other);
    const auto is_of_other = [&](const Student& student) {
      const Names own = submitted_names(student);
      // We require more than twice as many matching file names, because some stages share a few,
      // such as messages.h.
      return count_common(own, names) > 2 * count_common(own, expected);
    };

    const auto count = static_cast<std::size_t>(std::ranges::count_if(students, is_of_other));
    if (2 * count <= students.size()) continue;
    throw lab::Failure(fmt::format("these submissions appear to be for stage {}, not stage {}",
                                   other.number, stage.number));
  }
}

}  // namespace octet::classroom
