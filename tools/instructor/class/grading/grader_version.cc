#include "tools/instructor/class/grading/grader_version.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <ranges>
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
lab::SolutionFiles without_unrelated_parts(const lab::SolutionFiles& all,
                                           const lab::StageFolder& stage,
                                           const std::vector<lab::StageFolder>& stages) {
  std::map<std::string, std::string> owners;  // by file
  for (const auto& [file, text] : all) owners[file] = owner_of(file, stages);

  auto unrelated = owners | std::views::values | std::ranges::to<std::set>();
  unrelated.erase("");
  for (const lab::Part& part : stage.parts) {
    unrelated.erase(part.folder);
    for (const std::string& linked : part.links) unrelated.erase(linked);
  }
  return without_unused(all, unrelated, [&](const std::string& file) { return owners.at(file); });
}

}  // namespace

std::string grader_version(const lab::Project& project, const lab::StageFolder& stage) {
  lab::SolutionFiles code;
  lab::SolutionFiles of_stages;  // only these can include a part
  for (const fs::path& folder : grading_folders(project, stage)) {
    for (const fs::path& file : lab::tree_files(folder, {".h", ".cc", ".cmake"})) {
      const std::string name = file.lexically_relative(project.root());
      if (name == "runtime/version.h" || name.contains("/tests/")) continue;
      const bool is_of_stage = name.starts_with("graders/") || name.starts_with("stage");
      (is_of_stage ? of_stages : code)[name] = without_comment_lines(file);
    }
  }
  code.merge(without_unrelated_parts(of_stages, stage, project.stages()));

  std::string all;
  for (const lab::Part& part : stage.parts)
    all += fmt::format("{}={} {}\n", part.id, part.points, fmt::join(part.safety, " "));
  for (const auto& [file, text] : code) all += fmt::format("{} {}\n{}", file, text.size(), text);
  return hex_digest(all);
}

}  // namespace octet::classroom
