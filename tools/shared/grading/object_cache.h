#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "runtime/temporary_folder.h"
#include "tools/shared/project/sources.h"

namespace octet::lab {

/// Keeps the latest object file of each source. Consecutive commits differ in few files, so most of
/// a student's older versions need little more than linking. Never share a cache between students.
class ObjectCache {
 public:
  /// Copies the saved object of `source` to `object`, unless `files` has other names or differs in
  /// a file that the compiler has read. Returns whether it did.
  bool restore(const std::string& source, const SolutionFiles& files,
               const std::filesystem::path& object) const;

  /// Saves `object`, where `dependencies` is the compiler's output for the option -MD.
  void save(const std::string& source, const SolutionFiles& files,
            const std::filesystem::path& object, const std::string& dependencies);

 private:
  struct Entry {
    std::filesystem::path object;
    SolutionFiles files;
    std::string dependencies;
  };

  TemporaryFolder folder_;
  std::map<std::string, Entry> entries_;  // by source
  int saved_count_ = 0;
};

}  // namespace octet::lab
