#include "tools/shared/grading/open_drills.h"

namespace octet::lab {

namespace fs = std::filesystem;

fs::path drills_folder(const Project& project) {
  return project.state().parent_path() / "drills";
}

std::optional<OpenDrill> find_open_drill(const Project& project, const StageFolder& stage) {
  std::error_code is_missing;
  const fs::path folder = fs::canonical(stage.folder / name_of(SolutionKind::drill), is_missing);
  if (is_missing || !equivalent(folder.parent_path(), drills_folder(project), is_missing)) {
    return std::nullopt;
  }
  if (exists(folder / answer_file)) return std::nullopt;

  const std::string name = folder.filename();
  return OpenDrill{name, project.state() / "drill-grades" / (name + ".json")};
}

}  // namespace octet::lab
