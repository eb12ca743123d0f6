#pragma once

#include <filesystem>
#include <initializer_list>
#include <string_view>
#include <vector>

namespace octet::lab {

/// Returns the sorted files under `root` with the given extensions (or all files, if none are
/// given), skipping build output and tool state.
std::vector<std::filesystem::path> tree_files(const std::filesystem::path& root,
                                              std::initializer_list<std::string_view> extensions);

/// Whether the tree has uncommitted changes or isn't a git repository.
bool has_changes(const std::filesystem::path& root);

}  // namespace octet::lab
