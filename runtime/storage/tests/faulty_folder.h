#pragma once

#include <sys/types.h>

#include <cstddef>
#include <filesystem>
#include <functional>
#include <map>
#include <set>
#include <string>

#include "runtime/descriptor.h"
#include "runtime/temporary_folder.h"

namespace octet {

/// The contents of a folder's files, by name.
using FolderImage = std::map<std::string, std::string>;

/// A temporary folder in which any write, flush or rename can fail, and which knows what a power
/// failure could leave of it. While it exists, it sees all such calls of our code.
class FaultyFolder {
 public:
  /// The calls with numbers in [first, first + count) fail. A failing write is a short one first.
  struct Faults {
    std::size_t first = 0;
    std::size_t count = 0;
  };

  explicit FaultyFolder(Faults faults);
  ~FaultyFolder();

  const std::filesystem::path& path() const { return folder_.path(); }
  std::size_t calls() const { return calls_; }

  /// Returns what a power failure could have left at any time since the last call. The names and
  /// each file's contents can be either as they were last flushed or as they were at that time.
  std::set<FolderImage> take_images();

  /// For the wrappers of the system calls.
  static inline FaultyFolder* current = nullptr;
  bool next_call_fails();
  void note_flush(int descriptor);

 private:
  struct File {
    Descriptor pin;  // keeps the inode's number from being reused
    std::string contents;
    std::string flushed;
  };
  using Names = std::map<std::string, ino_t>;

  Names look();
  void add_images(const Names& names);

  TemporaryFolder folder_;
  Faults faults_;
  std::size_t calls_ = 0;
  std::map<ino_t, File> files_;
  Names flushed_names_;
  std::set<FolderImage> images_;
};

}  // namespace octet
