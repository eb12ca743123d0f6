#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace octet::selftest {

/// Returns the tree's shell scripts, as in "./tools/install": the files that end with .sh, and
/// those without an extension whose first line names sh or bash as the interpreter.
std::vector<std::string> shell_scripts(const std::filesystem::path& root);

}  // namespace octet::selftest
