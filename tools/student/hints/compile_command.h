#pragma once

#include <filesystem>
#include <optional>
#include <string>

/// Adapts the build's compiler commands to clang-tidy.
namespace octet::hints {

struct CompileCommand {
  std::string entry;  // of a compilation database, in JSON
  /// Redirects the inputs of an imported precompiled header (cmake/precompiled.cmake). clang-tidy
  /// ignores the compiler's option for this, and has one of its own.
  std::optional<std::filesystem::path> overlay = {};
};

/// Returns the command for `file` in root/build/compile_commands.json, or nullopt if it has none.
/// If `analyzer` has the version of the compiler, the command reads the precompiled header.
std::optional<CompileCommand> compile_command_for(const std::filesystem::path& root,
                                                  const std::filesystem::path& file,
                                                  const std::string& analyzer);

}  // namespace octet::hints
