#include "tools/instructor/class/submissions/layout.h"

#include <algorithm>
#include <set>

#include "tools/instructor/class/submissions/archive.h"
#include "tools/shared/submission/submission.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

/// Returns the subfolders and archives in `folder`, or none if it directly contains a solution.
std::vector<fs::path> candidates_in(const fs::path& folder, const lab::StageFolder& stage) {
  std::vector<fs::path> candidates;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
    const fs::path name = entry.path().filename();
    if (entry.is_symlink() || lab::is_tool_artifact(name)) continue;
    if (name.extension() == ".cc" || is_inside_submission(name, stage)) return {};
    if (entry.is_directory() || (entry.is_regular_file() && is_archive(entry))) {
      candidates.push_back(entry);
    }
  }
  return candidates;
}

/// Descends through folders that contain only a single subfolder.
fs::path unwrapped(fs::path folder, const lab::StageFolder& stage) {
  while (!fs::exists(folder / "submission_metadata.yml")) {
    const std::vector<fs::path> inner = candidates_in(folder, stage);
    if (inner.size() != 1 || !fs::is_directory(inner.front())) break;
    folder = inner.front();
  }
  return folder;
}

/// True if `folder` holds the archives of a class. A few students may have uploaded a bare source
/// file instead, so we go by the majority.
bool has_uploads(const fs::path& folder, const lab::StageFolder& stage) {
  int archives = 0;
  int pieces_of_solution = 0;

  for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
    const fs::path name = entry.path().filename();
    if (entry.is_symlink() || lab::is_tool_artifact(name)) continue;
    if (entry.is_regular_file() && is_archive(entry)) ++archives;
    if (name.extension() == ".cc" || is_inside_submission(name, stage)) ++pieces_of_solution;
  }

  if (pieces_of_solution > 0) return archives > pieces_of_solution;
  return archives > 0 && candidates_in(folder, stage).size() > 1;
}

/// True if two subfolders have a version of the same file, as those of different students would.
bool has_several_solutions(const fs::path& parent, const lab::StageFolder& stage) {
  const lab::SolutionFiles starter = lab::with_starter_files({}, stage);
  std::set<fs::path> seen;
  for (const fs::path& folder : candidates_in(parent, stage)) {
    if (!fs::is_directory(folder)) continue;
    for (const auto& file : lab::read_submission(folder, stage).taken) {
      if (starter.contains(file.to) && !seen.insert(file.to).second) return true;
    }
  }
  return false;
}

}  // namespace

bool is_inside_submission(const std::string& name, const lab::StageFolder& stage) {
  return name == "starter" || name == stage.folder.filename() ||
         std::ranges::contains(stage.parts, name, &lab::Part::folder);
}

fs::path folder_of_students(const fs::path& folder, const lab::StageFolder& stage) try {
  fs::path inner = unwrapped(folder, stage);
  // Only a Gradescope export has submission_metadata.yml.
  if (inner == folder || fs::exists(inner / "submission_metadata.yml")) return inner;
  return has_uploads(inner, stage) || has_several_solutions(inner, stage) ? inner : folder;
} catch (const std::runtime_error&) {
  return folder;  // the error will be reported when we read the submission
}

}  // namespace octet::classroom
