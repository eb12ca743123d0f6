#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "runtime/minimize/minimize.h"
#include "testing/coverage.h"
#include "testing/scenario.h"

namespace octet::grading {

inline constexpr std::uint64_t default_max_events = 1'000'000;

/// Configures the simulated world and how many times a scenario runs.
struct Trial {
  sim::WorldOptions options = {.max_events = default_max_events};  // even if you set other options
  std::uint64_t runs = 1;                                          // each run has its own seed
};

/// What the test's framework adds to a trial.
struct TrialControl {
  std::uint64_t seed = 1;
  sim::Progress* progress = nullptr;

  /// After a failure that isn't conclusive, we go on to look for one that is, until the failed runs
  /// have used up `max_failed_events`. By default, the first failure ends the trial.
  std::function<bool(const Violation&)> is_conclusive = {};

  /// Called with the number of each run, from 0. sim::work_so_far() then has that run's work.
  std::function<void(std::uint64_t run, const sim::World&)> after_run = {};
};

/// How many events we spend on runs that fail, which can be far longer than those that pass. This
/// amounts to a second or two.
inline constexpr std::uint64_t max_failed_events = 300'000;

/// A finished run, with everything that we need in order to repeat it.
struct FinishedRun {
  Experiment experiment;
  std::unique_ptr<sim::World> world;
  std::uint64_t earlier_handlers = 0;  // Progress::handlers before the run began

  const Violation& violation() const { return world->violation(); }
  bool is_livelock() const;

  /// What this run takes from `max_failed_events`. A livelock takes all of it, since the next run
  /// would most likely go up to its limit on events, too.
  std::uint64_t cost() const { return is_livelock() ? max_failed_events : world->events(); }
};

struct TrialResult {
  /// The first conclusive failure, or else the first of all.
  std::optional<FinishedRun> failed;
  std::uint64_t failed_events = 0;

  /// If no run has failed, a reason why that means nothing, such as a goal that none has reached.
  Violation mistake;

  std::uint64_t runs = 0;
  std::uint64_t events = 0;            // including inputs
  Coverage coverage;                   // how many runs have reached each World::sometimes()
  std::vector<std::string> unhandled;  // what no node has handled in any run, such as "timer Retry"
};

/// Runs the scenario with different seeds until it fails. Unless the options allow nondeterminism,
/// we also repeat a sample of the runs.
TrialResult run_trial(const Trial& trial, const Scenario& play, const TrialControl& control = {});

/// Returns the experiment that has this number in the trial.
Experiment experiment_of(const Trial& trial, const Scenario& play, const TrialControl& control,
                         std::uint64_t run);

FinishedRun run_once(const Experiment& experiment);

/// Returns a sentence about TrialResult::unhandled, or "" if there is nothing to say.
std::string describe_unhandled(const TrialResult& result);

}  // namespace octet::grading
