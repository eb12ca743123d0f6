#pragma once

#include <cstddef>

#include "runtime/trace/event.h"

namespace octet::trace {

/// Bounds the size of a growing trace, since a node can send megabytes in each message. We keep the
/// contents of the latest events, which explain the most.
class ContentLimit {
 public:
  static constexpr std::size_t max_bytes = 50'000'000;

  /// Counts the events that were added since the previous call, and blanks the oldest ones until
  /// the rest fit. Events must not grow after they have been counted.
  void apply(Events& events);

 private:
  std::size_t counted_ = 0;
  std::size_t blanked_ = 0;
  std::size_t bytes_ = 0;  // of the events in between
};

}  // namespace octet::trace
