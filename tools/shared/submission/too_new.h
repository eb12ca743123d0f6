#pragma once

#include <expected>
#include <string>
#include <vector>

#include "tools/shared/project/sources.h"

namespace octet::lab {

/// Checks that `folders` use no library feature that is missing on Debian 12, where a class might
/// be graded. The error locates the first such use, with advice.
std::expected<void, std::string> check_library_names(const SolutionFiles& files,
                                                     const std::vector<std::string>& folders);

}  // namespace octet::lab
