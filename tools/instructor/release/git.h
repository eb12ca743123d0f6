#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/process/subprocess.h"

namespace octet::release {

/// Runs git in a folder, overriding user settings that could affect a release. Commits still use
/// the user's identity if one is configured.
class Git {
 public:
  explicit Git(const std::filesystem::path& folder);

  /// Uses the repository in `folder` with a separate work tree and index, leaving the originals
  /// untouched.
  Git(const std::filesystem::path& folder, const std::filesystem::path& tree,
      const std::filesystem::path& index);

  /// Returns git's output without the final newline, or throws Failure with the first line if git
  /// fails.
  std::string operator()(const lab::Command& arguments) const;

  /// Like operator(), but splits the output into lines.
  std::vector<std::string> lines(const lab::Command& arguments) const;

  /// Returns the exit status and output instead of throwing on failure.
  lab::Captured try_run(const lab::Command& arguments) const;

  /// Copies these files and folders from a commit into `folder`.
  void extract(const std::string& commit, const std::vector<std::string>& paths,
               const std::filesystem::path& folder) const;

  /// Returns the full command line without running it.
  lab::Command command(const lab::Command& arguments) const;

 private:
  lab::Command prefix_;
};

}  // namespace octet::release
