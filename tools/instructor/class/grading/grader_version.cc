#include "tools/instructor/class/grading/grader_version.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "runtime/read_file.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/grading/unassigned_code.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/project/plain.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

std::set<fs::path> grading_folders(const lab::Project& project, const lab::StageFolder& stage) {
  const fs::path graders = project.root() / "graders";
  std::set<fs::path> folders = {project.root() / "runtime", project.root() / "checker",
                                graders / "harness",        graders / stage.folder.filename(),
                                stage.folder / "api",       project.root() / "cmake"};

  for (const lab::StageFolder& earlier : project.stages()) {
    if (earlier.number < stage.number)
      folders.insert(graders / earlier.folder.filename());  // for shared test helpers
    for (const lab::Part& part : earlier.compiled_parts()) {
      if (!std::ranges::contains(stage.uses, part.id)) continue;
      folders.insert(earlier.folder / "api");
      for (const lab::Part& each : earlier.compiled_parts()) {
        const fs::path solution = reference_for(earlier, part) / each.folder;
        if (fs::exists(solution)) folders.insert(solution);
      }
    }
  }
  return folders;
}

std::string without_comment_lines(const fs::path& file) {
  const char* const comment = file.extension() == ".cmake" ? "#" : "//";
  std::string code;
  for (const std::string& line : lab::lines_of(read_file(file))) {
    const std::size_t indent = line.find_first_not_of(' ');
    if (indent != line.npos && line.find(comment) != indent) code += line + '\n';
  }
  return code;
}

/// Source code by its path in the tree.
using Code = std::map<fs::path, std::string>;

/// Returns the folder name of the part that a file of a stage or of its grader belongs to, or "".
std::string owner_of(const fs::path& file, const std::vector<lab::StageFolder>& stages) {
  for (const lab::StageFolder& stage : stages) {
    if (!std::ranges::contains(file, stage.folder.filename())) continue;
    for (const lab::Part& part : stage.compiled_parts()) {
      const bool is_adapter =
          file.parent_path().filename() == "adapters" && file.stem() == part.folder;
      if (is_adapter || std::ranges::contains(file, fs::path(part.folder))) return part.folder;
    }
  }
  return {};
}

/// Drops the files of the parts that `stage.parts` neither link nor include, directly or
/// indirectly. Otherwise, adding or editing any part would invalidate the grades of all later
/// stages.
Code without_unrelated_parts(const Code& all, const lab::StageFolder& stage,
                             const std::vector<lab::StageFolder>& stages) {
  Code kept;
  std::map<std::string, Code> unrelated;  // by part folder
  for (const auto& file : all) {
    const std::string owner = owner_of(file.first, stages);
    (owner.empty() ? kept : unrelated[owner]).insert(file);
  }

  std::vector<std::string> related;
  const auto follow_includes = [&](const Code& code) {
    for (const auto& [file, text] : code) {
      if (*file.begin() != "graders" && !file.string().starts_with("stage")) continue;
      for (const auto& [folder, files] : unrelated) {
        if (mentions_folder(text, folder)) related.push_back(folder);
      }
    }
  };
  follow_includes(kept);
  for (const lab::Part& part : stage.parts) {
    related.push_back(part.folder);
    related.insert(related.end(), part.links.begin(), part.links.end());
  }

  while (!related.empty()) {
    auto part = unrelated.extract(related.back());
    related.pop_back();
    if (!part) continue;
    follow_includes(part.mapped());
    kept.merge(part.mapped());
  }
  return kept;
}

}  // namespace

std::string grader_version(const lab::Project& project, const lab::StageFolder& stage) {
  Code code;
  for (const fs::path& folder : grading_folders(project, stage)) {
    for (const fs::path& file : lab::tree_files(folder, {".h", ".cc", ".cmake"})) {
      const std::string name = file.lexically_relative(project.root());
      if (name == "runtime/version.h" || name.find("/tests/") != name.npos) continue;
      code[name] = without_comment_lines(file);
    }
  }

  std::string all;
  for (const lab::Part& part : stage.parts)
    all += fmt::format("{}={} {}\n", part.id, part.points, fmt::join(part.safety, " "));
  for (const auto& [file, text] : without_unrelated_parts(code, stage, project.stages()))
    all += fmt::format("{} {}\n{}", file.string(), text.size(), text);
  return hex_digest(all);
}

}  // namespace octet::classroom
