#pragma once

#include <array>
#include <cstdint>

#include "runtime/random.h"

namespace octet::sim {

/// Counts how often each content occurred, so that a random draw is identified by its purpose and
/// not by its position in the run. The table never grows: some contents share a counter. They still
/// get different keys, but the keys depend on each other.
class Occurrences {
 public:
  /// A key for this occurrence of the content with this hash.
  std::uint64_t key(std::uint64_t content) {
    return mix(content ^ ++counts_[content % counts_.size()]);
  }

 private:
  std::array<std::uint32_t, 1 << 12> counts_{};
};

}  // namespace octet::sim
