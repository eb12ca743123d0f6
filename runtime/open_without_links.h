#pragma once

#include <fcntl.h>

#include <filesystem>

#include "runtime/descriptor.h"

namespace octet {

/// Opens a file in a folder that somebody else can change at any time. `file` is relative to the
/// folder. Follows no link in it, and does not wait for a pipe. If this fails, the descriptor is
/// not open, and errno says why.
inline Descriptor open_without_links(const std::filesystem::path& folder,
                                     const std::filesystem::path& file, int flags) {
  constexpr int as_folder = O_PATH | O_DIRECTORY | O_CLOEXEC;
  Descriptor directory(open(folder.c_str(), as_folder));
  for (const std::filesystem::path& name : file.parent_path()) {
    if (!directory.is_open()) break;
    directory = Descriptor(openat(directory.number(), name.c_str(), as_folder | O_NOFOLLOW));
  }
  if (!directory.is_open()) return directory;
  flags |= O_NOFOLLOW | O_CLOEXEC | O_NONBLOCK;
  return Descriptor(openat(directory.number(), file.filename().c_str(), flags, 0666));
}

}  // namespace octet
