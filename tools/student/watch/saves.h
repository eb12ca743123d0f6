#pragma once

#include <chrono>
#include <filesystem>
#include <optional>
#include <vector>

#include "tools/shared/project/sources.h"

namespace octet::watch {

/// Notices when a source file changes. We compare contents, because a mounted folder might not
/// provide change notifications or reliable timestamps.
class Saves {
 public:
  explicit Saves(std::vector<std::filesystem::path> folders);

  /// Returns true once for each save. Call it often.
  bool poll();

  /// Like poll(), but reads the files at once, and also reports a save that is still going on.
  bool poll_now();

 private:
  using Contents = std::optional<std::vector<lab::SolutionFiles>>;

  Contents read() const;

  std::vector<std::filesystem::path> folders_;
  Contents saved_;
  Contents last_read_;
  std::chrono::steady_clock::time_point next_read_;
};

}  // namespace octet::watch
