#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "runtime/sim/leniency.h"
#include "runtime/sim/network.h"
#include "runtime/sim/progress.h"

namespace octet::sim {

struct WorldOptions {
  NetworkOptions network = {};
  Duration disk_latency = std::chrono::microseconds(500);  // from persist to durable
  bool trace = false;                                      // makes a run about ten times slower
  bool traces_members = false;   // adds the nodes' own variables to the trace
  bool keep_outputs = true;      // required for outputs(), but not for listeners
  bool keep_fingerprint = true;  // for fingerprint(); hashes every effect
  /// Fails the run after this many events, since livelocked nodes could otherwise run forever. A
  /// trial has a default (testing/trial.h).
  std::optional<std::uint64_t> max_events = {};
  Progress* progress = nullptr;       // updated during the run, if not null
  std::uint64_t stop_at = 0;          // calls stop_here() before the handler of this trace event
  std::uint64_t trace_after = 0;      // delays tracing until events() reaches this number
  bool injects_only_planned = false;  // see World::inject()
  Leniency allows = {};
};

}  // namespace octet::sim
