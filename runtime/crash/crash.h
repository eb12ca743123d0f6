#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace octet {

/// How and where a process has failed. It has a fixed size so that a signal handler can make one.
struct Crash {
  enum class Kind : std::uint8_t {
    unknown,
    segmentation_fault,
    abort,
    endless_loop,
    exception,
    unwritten_code,  // YOUR_CODE_HERE
  };
  using Text = std::array<char, 512>;  // null-terminated

  Kind kind = Kind::unknown;
  Text message{};  // of a std::exception

  // The innermost frame in a solution. Without a stage, we don't know whose fault the crash is.
  std::optional<int> stage = {};
  Text file{};   // relative to the tree
  int line = 0;  // 0 if unknown

  /// Attributes the crash to this location, or returns false if it isn't in a solution.
  bool locate(std::string_view path, int line_number);

  /// Returns a null-terminated sentence for the student, without allocating memory:
  ///
  ///     crashed with a segmentation fault at stage5-membership/starter/swim/probes.cc:42
  ///     threw "map::at" at stage3-partitioning/starter/placement/hash_ring.cc:57
  std::array<char, 2 * sizeof(Text)> sentence() const;
};

inline std::string to_string(const Crash& crash) {
  return crash.sentence().data();
}

}  // namespace octet
