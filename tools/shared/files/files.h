#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace octet::lab {

/// Overwrites a file, preserving its permissions. Throws Failure on error.
void write_file(const std::filesystem::path& file, const std::string& text);

/// Like write_file(), but first creates any missing parent folders.
void write_with_folders(const std::filesystem::path& file, const std::string& text);

/// Creates a folder for students' data or for secrets, or protects an existing one: only its owner
/// may enter it, and git ignores everything in it.
void make_private_folder(const std::filesystem::path& folder);

/// Splits text into lines, removing LF and CR LF terminators.
std::vector<std::string> lines_of(const std::string& text);

}  // namespace octet::lab
