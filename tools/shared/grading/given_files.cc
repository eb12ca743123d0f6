#include "tools/shared/grading/given_files.h"

#include <algorithm>

#include "tools/shared/building/build.h"
#include "tools/shared/project/release_list.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

void add_headers(const fs::path& folder, std::vector<std::string>& paths) {
  if (!fs::is_directory(folder)) return;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
    if (entry.path().extension() == ".h") paths.push_back(entry.path());
  }
}

/// Adds entire folders where possible, because each additional path slows down jail startup.
void add_released(const fs::path& folder, const auto& is_released,
                  std::vector<std::string>& paths) {
  if (std::ranges::all_of(fs::recursive_directory_iterator(folder), is_released)) {
    paths.push_back(folder);
    return;
  }

  for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
    if (entry.is_directory()) add_released(entry.path(), is_released, paths);
    if (entry.path().extension() == ".h" && is_released(entry.path()))
      paths.push_back(entry.path());
  }
}

}  // namespace

bool has_earlier_references(const Project& project, const StageFolder& stage) {
  return std::ranges::any_of(stage.uses, [&](auto& part) { return has_reference(project, part); });
}

std::string header_target(const StageFolder& stage) {
  return "headers" + std::to_string(stage.number);
}

std::vector<std::string> given_files(const Project& project, const StageFolder& stage) {
  const fs::path build = build_folder(project, "dev");
  std::vector<std::string> paths = {project.root() / "cmake/headers", build / "checked",
                                    build / "overlays"};

  // CMake has no public way to ask for the location of a precompiled header, so we rely on its
  // convention of keeping a target's intermediate files in CMakeFiles/TARGET.dir.
  for (const std::string header : {"nodes", "sockets", "sockets_optimized"}) {
    const fs::path folder = build / "CMakeFiles" / ("header_" + header + ".dir");
    if (fs::exists(folder)) paths.push_back(folder);
  }

  const ReleaseList list(project);
  const auto is_released = [&](const fs::path& path) {
    return fs::is_directory(path) ||
           list.first_stage_of(path.lexically_relative(project.root())) <= stage.number;
  };
  add_released(project.root() / "runtime", is_released, paths);

  // Of the earlier parts, a submission sees our headers if we have them, and otherwise the starter.
  for (const StageFolder& other : project.stages()) {
    if (other.number > stage.number) continue;
    paths.push_back(other.folder / "api");
    for (const Part& part : other.compiled_parts()) {
      const auto links_it = [&](const Part& graded) {
        return std::ranges::contains(graded.links, part.folder);
      };
      if (!std::ranges::contains(stage.uses, part.id)) continue;
      if (std::ranges::none_of(stage.parts, links_it)) continue;

      if (has_reference(project, part.id)) {
        add_headers(other.folder / name_of(SolutionKind::reference) / part.folder, paths);
      } else {
        paths.push_back(other.folder / name_of(SolutionKind::starter) / part.folder);
      }
    }
  }
  return paths;
}

}  // namespace octet::lab
