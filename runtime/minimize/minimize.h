#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "runtime/sim/fault.h"
#include "runtime/sim/world.h"
#include "runtime/trace/trace.h"

namespace octet {

/// Test that can be rerun with different faults. `play` receives a world in which the faults are
/// already scheduled, adds nodes and properties, and runs the workload.
struct Experiment {
  std::uint64_t seed = 0;
  sim::WorldOptions options = {};
  std::function<void(sim::World&)> play = {};
};

struct Minimized {
  Violation failure;              // that of the smallest run; empty if the run passed
  sim::Plan plan;                 // faults in the smallest run
  std::size_t faults_before = 0;  // number of faults in the first run
  std::size_t runs = 0;           // number of runs that the search took
  bool is_minimal = false;        // whether every fault of the plan is needed
  bool is_repeatable = false;     // whether replaying the faults reproduced the failure
  sim::WorldOptions options;      // used for the smallest run

  /// Formats the failure, followed by the faults that are sufficient to cause it.
  std::string report() const;
};

/// Runs the experiment with `plan` plus the network's random faults and, if it fails, shrinks the
/// faults to a minimal plan that fails the same check. We first remove entire kinds of
/// faults, then alternate between removing individual faults (ddmin) and simplifying their
/// parameters until we reach a fixed point or `max_runs`.
Minimized minimize(const Experiment& experiment, const sim::Plan& plan,
                   std::size_t max_runs = 10'000);

/// Reruns the experiment with tracing enabled, marking the event that shows a safety
/// violation. `max_events` bounds a livelocked run, and `stop_at` supports debuggers (see world.h).
trace::Trace traced(const Experiment& experiment, const sim::Plan& plan,
                    std::uint64_t max_events = 1'000'000, std::uint64_t stop_at = 0);

/// Returns the trace of a world that has run with tracing enabled, without its plan.
trace::Trace trace_of(const sim::World& world);

/// Returns the trace of the smallest run of a failing experiment.
trace::Trace traced(const Experiment& experiment, const Minimized& smallest,
                    std::uint64_t max_events = 1'000'000, std::uint64_t stop_at = 0);

}  // namespace octet
