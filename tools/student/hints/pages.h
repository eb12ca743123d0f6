#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/lessons/page.h"

/// Looks up the steps in the lessons.
namespace octet::hints {

/// Returns the steps in the lesson of a part such as "4a", or none if `stage` lacks that lesson.
std::vector<lab::Step> find_steps(const std::filesystem::path& stage, const std::string& part);

}  // namespace octet::hints
