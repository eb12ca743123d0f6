#pragma once

#include <cstdint>

#include "runtime/sim/host.h"

namespace octet::sim {

/// An event in a world's queue.
struct Pending {
  enum class What : std::uint8_t { message, timer, write, action, listener };

  What what = What::message;
  bool is_immediate = false;  // a timer without a delay
  NodeId from = {};
  Host* host = nullptr;           // null for an action
  std::uint64_t id = 0;           // of the message, timer or action, or the index of the listener
  std::uint64_t incarnation = 0;  // host's incarnation when the timer or write began
  std::uint64_t emitted = 0;      // trace number of a listener's output
  Time due = {};                  // timer deadline on the host's clock
  Bytes bytes = {};
};

}  // namespace octet::sim
