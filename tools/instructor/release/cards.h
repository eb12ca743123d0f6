#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "tools/instructor/release/syllabus.h"

namespace octet::release {

/// Returns the modules that make up the cards of a course's parts, by their paths within `tree`.
/// This includes any that they import from other lessons. Throws Failure if one of those is
/// missing.
std::map<std::filesystem::path, std::string> modules_of_cards(const std::filesystem::path& tree,
                                                              const Stages& stages);

}  // namespace octet::release
