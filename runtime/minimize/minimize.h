#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "runtime/sim/fault.h"
#include "runtime/sim/world.h"
#include "runtime/trace/trace.h"

namespace octet {

/// A test that can run again with other faults. `play` adds nodes and properties to the world,
/// gives them work and lets time pass. The faults are in the world already.
struct Experiment {
  std::uint64_t seed = 0;
  sim::WorldOptions options = {};
  std::function<void(sim::World&)> play = {};
};

struct Minimized {
  std::string property;           // the one that does not hold; empty if the run does not fail
  Description failure;            // what the smallest run violates, as a sentence
  sim::Plan plan;                 // the faults of the smallest run
  std::size_t faults_before = 0;  // number of faults in the first run
  std::size_t runs = 0;           // number of runs that the search took
  bool is_minimal = false;        // whether every fault of the plan is needed
  bool is_repeatable = false;     // whether the first run fails again with the same faults
  sim::WorldOptions options;      // of the smallest run

  /// "two leaders in term 3 / 214 faults happened; these 2 are enough, and all are needed: ..."
  std::string report() const;
};

/// Runs the experiment with these faults and those that its network draws. If it fails, looks for
/// the smallest plan that violates the same property: first it removes whole kinds of faults, then
/// single ones (ddmin), and then it simplifies their values, until nothing changes. Makes at most
/// `max_runs` runs.
Minimized minimize(const Experiment& experiment, const sim::Plan& plan,
                   std::size_t max_runs = 10'000);

/// Runs the experiment with these faults again and returns its trace. If it fails, the last event
/// is the witness. `max_events` ends a run that never comes to rest. `stop_at` is for debuggers
/// (world.h).
trace::Trace traced(const Experiment& experiment, const sim::Plan& plan,
                    std::uint64_t max_events = 1'000'000, std::uint64_t stop_at = 0);

/// Returns the trace of the smallest run of a failing experiment.
trace::Trace traced(const Experiment& experiment, const Minimized& smallest,
                    std::uint64_t max_events = 1'000'000, std::uint64_t stop_at = 0);

}  // namespace octet
