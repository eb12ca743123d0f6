#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace octet::bench {

/// Runs a program to its end and returns what it wrote on stdout. Throws std::runtime_error when it
/// does not end with status 0, and Interrupted.
std::string output_of(const std::vector<std::string>& command);

/// Writes a file, such as a program's configuration, and returns its path. Throws
/// std::runtime_error if it cannot be written.
std::string write_file(const std::filesystem::path& file, const std::string& text);

}  // namespace octet::bench
