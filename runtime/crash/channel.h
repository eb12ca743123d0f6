#pragma once

#include <optional>
#include <string>
#include <vector>

#include "runtime/crash/crash.h"
#include "runtime/descriptor.h"

namespace octet {

/// Receives the crashes of a child process and its descendants, provided that they have called
/// report_crashes(). Nothing that they print can be mistaken for one.
class CrashChannel {
 public:
  /// Throws std::system_error if the process is out of descriptors.
  CrashChannel();
  CrashChannel(const CrashChannel&) = delete;
  CrashChannel& operator=(const CrashChannel&) = delete;

  /// Call this in the child after the fork, as in Launch::prepare.
  void attach();

  /// Returns the first crash that has a stage, or else the first crash, if there has been any.
  std::optional<Crash> receive() const;

  /// Returns the descriptor to which this process should write its crashes, or -1 if there is none.
  static int inherited_descriptor();

 private:
  Descriptor file_;
  std::string variable_;  // tells the child the descriptor's number
  std::vector<char*> environment_;
};

}  // namespace octet
