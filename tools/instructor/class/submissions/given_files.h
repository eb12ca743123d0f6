#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <unordered_set>

namespace octet::classroom {

/// Returns the hash by which git identifies a file with these contents.
std::string blob_of(const std::string& contents);

/// Recognizes the files that any release of our tree can have put into a student's repository. It
/// goes by our git history, so a student doesn't have to have pulled the latest release.
class GivenFiles {
 public:
  /// Reads the history of the tree at `root` once per process. Thread-safe.
  static const GivenFiles& of(const std::filesystem::path& root);

  /// Source code has to be unchanged. Since releases adapt pages and build files, those need only
  /// be in their place.
  bool contains(const std::filesystem::path& file, const std::string& blob) const;

  /// Whether we have had a file at this path, ignoring any folders that wrap the student's tree.
  bool has_path(const std::filesystem::path& file) const;

  /// The top-level folders from which tools/released.txt releases anything, such as "runtime/".
  const std::set<std::string>& folders() const { return folders_; }

 private:
  explicit GivenFiles(const std::filesystem::path& root);

  std::set<std::string> folders_;
  std::unordered_set<std::string> paths_;
  std::unordered_set<std::string> blobs_;
  std::unordered_set<std::string> solution_blobs_;  // these are ours only inside reference/
};

}  // namespace octet::classroom
