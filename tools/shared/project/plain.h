#pragma once

#include <algorithm>
#include <filesystem>

#include "tools/shared/project/project.h"

/// Where extensions are woven into the code of the main path, as they are in Raft, a part also has
/// a *plain reference*, which is just the lesson's algorithm. It has the layout of starter/, and
/// needs every folder that the part links, with placeholders for the electives.
namespace octet::lab {

inline std::filesystem::path plain_reference(const StageFolder& stage) {
  return stage.folder / "reference/plain";
}

/// Whether `part` is on the main path and the plain reference has a folder with its code.
inline bool has_plain_reference(const StageFolder& stage, const Part& part) {
  const auto holds_its_code = [&](const Part& each) {
    return (each.id == part.id || std::ranges::contains(part.extends, each.id)) &&
           exists(plain_reference(stage) / each.folder);
  };
  return part.on_main_path && std::ranges::any_of(stage.compiled_parts(), holds_its_code);
}

/// Returns the counterpart of starter/ that a student should read after finishing this part.
inline std::filesystem::path reference_for(const StageFolder& stage, const Part& part) {
  return has_plain_reference(stage, part) ? plain_reference(stage) : stage.folder / "reference";
}

}  // namespace octet::lab
