#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace octet::bench {

/// Runs a program to its end and returns what it wrote on stdout. Throws std::runtime_error when it
/// does not end with status 0, and Interrupted.
std::string output_of(const std::vector<std::string>& command);

/// A folder for files of a measurement. It is removed in the end.
class ScratchFolder {
 public:
  /// Makes it.
  explicit ScratchFolder(const std::filesystem::path& folder);
  ~ScratchFolder();
  ScratchFolder(const ScratchFolder&) = delete;
  ScratchFolder& operator=(const ScratchFolder&) = delete;

  /// Writes a file and returns its path.
  std::string write(const std::string& name, const std::string& text) const;
  std::string path() const { return folder_; }

 private:
  std::filesystem::path folder_;
};

}  // namespace octet::bench
