#pragma once

#include <compare>
#include <cstdint>

namespace octet {

/// How far a node's log has been written. Every write increases the position, even across restarts.
struct LogPosition {
  std::uint64_t generation = 0;  // increases whenever the whole log is replaced
  std::uint64_t bytes = 0;       // the length of the current file, without padding

  auto operator<=>(const LogPosition&) const = default;
};

/// The state of a node's log at the time of an event, such as a message that the node sends.
struct LogProgress {
  LogPosition durable = {};
  bool is_writing = false;  // whether further records were on their way to the disk

  auto operator<=>(const LogProgress&) const = default;

  /// Whether a log that ends at `position` is certain to have reached this point.
  bool is_covered_by(LogPosition position) const {
    return is_writing ? position > durable : position >= durable;
  }
};

}  // namespace octet
