#pragma once

#include <sys/types.h>

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/temporary_folder.h"

namespace octet::grading {

/// A new folder in which the solution can read and write, even if another process runs it as
/// another user. A hostile solution may put anything there. So read and write files with the
/// functions below, which follow no links.
class SharedFolder {
 public:
  SharedFolder();
  ~SharedFolder();

  const std::filesystem::path& path() const { return folder_.path(); }

 private:
  TemporaryFolder folder_;
  mode_t umask_;  // before; until the end, everybody can write into new folders
};

void write_file(const std::filesystem::path& file, std::string_view bytes);

/// Nothing if there is no such file.
std::optional<std::string> read_shared_file(const std::filesystem::path& file);

}  // namespace octet::grading
