#pragma once

#include <cstdint>

#include "testing/nemesis/nemesis.h"
#include "testing/system/description.h"
#include "testing/trial.h"

namespace octet {

struct SimulationOptions {
  std::uint64_t runs = 100;
  /// By default, clients suffer only faults of their links, and all other nodes suffer every kind.
  grading::Nemesis nemesis = {};
  sim::WorldOptions world = {};

  /// Replaces the nemesis and the system's inputs with steps of your own.
  grading::Scenario script = {};

  /// How many of the nemesis's timeouts we wait, after the faults, for System::eventually() and for
  /// the results of calls.
  int recovery_timeouts = 100;
  bool requires_results = true;

  /// Shrinking loses messages and delays timers at will. Turn it off if your invariants depend on
  /// deadlines, as with leases, and it will remove only faults.
  bool shrinks_steps = true;
};

namespace grading {

/// What the runs of one trial share.
struct SimulationState {
  /// At first, we check a history only when its run ends. That is faster, but a run that we shrink
  /// should end soon after the result that is to blame.
  bool checks_early = false;
  std::uint64_t results = 0;  // how many calls of the latest run have succeeded
};

/// The arguments must outlive the scenario.
Scenario scenario_of(const SystemDescription& system, const SimulationOptions& options,
                     SimulationState& state);

}  // namespace grading
}  // namespace octet
