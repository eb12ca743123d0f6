#pragma once

#include <cstdint>
#include <vector>

#include "runtime/trace/trace.h"

namespace octet::view {

/// Interval during which a node was down or paused.
struct Outage {
  NodeId node;
  bool is_down = false;
  std::uint64_t from = 0;  // starting event number
  std::uint64_t to = 0;    // ending event number, or one past the last event
};

/// Returns all outages, ordered by their start.
std::vector<Outage> outages(const trace::Trace& trace);

}  // namespace octet::view
