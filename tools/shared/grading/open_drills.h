#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "tools/shared/project/project.h"

/// Lets commands notice a practice drill without linking tools/student/drill/.
namespace octet::lab {

/// The file in a drill's folder that marks it as finished.
inline constexpr const char* answer_file = "answer.txt";

/// Returns the folder that contains the practice drills, but not those of an exam.
std::filesystem::path drills_folder(const Project& project);

struct OpenDrill {
  std::string name;                  // "2c-1"
  std::filesystem::path grade_file;  // holds its latest grade, if it has been graded
};

/// Returns the practice drill that the student opened last in a stage, unless she has finished it.
std::optional<OpenDrill> find_open_drill(const Project& project, const StageFolder& stage);

}  // namespace octet::lab
