#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "runtime/random.h"

namespace octet::kv::demo {

/// Something that happens to a stopped server's files.
struct Damage {
  enum class Kind {
    flip_a_bit,
    blank_a_sector,
    blank_the_end,
    truncate,
    remove,
    overwrite_with_backup,  // as cp does, which keeps the inode
    replace_with_backup,    // as mv and rsync do
    overwrite_with_peers,
    replace_with_peers,
  };

  struct Folders {
    std::filesystem::path victim;
    std::filesystem::path backup;  // an earlier copy of the victim's
    std::filesystem::path peer;
  };

  /// Lists each kind of damage for each file in `folder`, and those that apply to several files for
  /// the log with its mark, and for the whole folder.
  static std::vector<Damage> all_for(const std::filesystem::path& folder);

  void apply(const Folders& folders, Random& random) const;
  std::string description() const;

  Kind kind = Kind::flip_a_bit;
  std::vector<std::string> files;  // relative to the folder
};

}  // namespace octet::kv::demo
