#pragma once

#include <sys/types.h>

#include <filesystem>
#include <map>
#include <optional>
#include <string>

#include "runtime/descriptor.h"
#include "runtime/random.h"

namespace octet::kv::demo {

/// Thrown by a flush during which the power fails.
struct PowerFailure {};

/// While it exists, it takes the place of fsync() and fdatasync(), and so knows what a power
/// failure could leave of each file. Unflushed names are the subject of runtime/storage/tests/.
class PowerSupply {
 public:
  PowerSupply() { current = this; }
  ~PowerSupply() { current = nullptr; }
  PowerSupply(const PowerSupply&) = delete;
  PowerSupply& operator=(const PowerSupply&) = delete;

  /// Lets this many flushes succeed before the next one throws PowerFailure.
  void fail_after(std::uint64_t flushes) { flushes_left_ = flushes; }

  /// Leaves each sector and each size in the folder either as it is or as it was last flushed.
  void lose_unflushed_writes(const std::filesystem::path& folder, Random& random);

  /// For the wrappers of the system calls.
  static inline PowerSupply* current = nullptr;
  void flush(int descriptor);

 private:
  struct File {
    Descriptor pin;  // keeps the inode's number from being reused
    std::string flushed;
  };

  File& file_at(const std::filesystem::path& path);

  std::map<ino_t, File> files_;
  std::optional<std::uint64_t> flushes_left_;
};

}  // namespace octet::kv::demo
