#pragma once

#include <filesystem>
#include <string>

#include "tools/shared/project/project.h"

namespace octet::classroom {

/// True if `name` is that of a folder normally found inside a submission: "starter", the stage's
/// folder or a part's folder.
bool is_inside_submission(const std::string& name, const lab::StageFolder& stage);

/// Finds the folder with one entry per student by skipping the wrapper folders that exports and
/// archives often add.
std::filesystem::path folder_of_students(const std::filesystem::path& folder,
                                         const lab::StageFolder& stage);

}  // namespace octet::classroom
