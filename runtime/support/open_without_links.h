#pragma once

#include <fcntl.h>

#include <filesystem>

#include "runtime/descriptor.h"

namespace octet {

/// Safely opens `file`, relative to a `folder` that an untrusted process can modify concurrently.
/// Doesn't follow symbolic links below the folder or block on a FIFO. On failure, returns a closed
/// descriptor with errno set.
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
