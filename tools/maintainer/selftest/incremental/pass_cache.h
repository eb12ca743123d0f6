#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "tools/shared/project/project.h"

namespace octet::selftest {

/// How long a task took, in seconds. CPU time includes its child processes.
struct Timing {
  double elapsed = 0;
  double cpu = 0;
};

/// On-disk record of the checks that have passed, each identified by a key built from its inputs,
/// and of how long each task took. Threads and processes can share it.
class PassCache {
 public:
  /// `packages` has a line "NAME VERSION" for each installed package. If a version differs from the
  /// one last seen, the cache forgets everything. New packages are harmless, because a test that
  /// lacks one is skipped and never recorded.
  PassCache(const std::filesystem::path& folder, const std::string& packages);

  /// Opens the cache in ~/.cache/octet, which is shared by all clones that use the same kernel,
  /// user and compiler.
  static PassCache of_machine(const lab::Project& project);

  bool contains(const std::string& key) const;
  void add(const std::string& key) const;

  /// The timing of the task's most recent verdict, whatever its inputs were.
  std::optional<Timing> timing(const std::string& task) const;
  void set_timing(const std::string& task, Timing timing) const;

 private:
  std::filesystem::path passed_;
  std::filesystem::path timings_;
};

}  // namespace octet::selftest
