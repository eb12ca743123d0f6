#pragma once

#include <cstdint>
#include <source_location>
#include <string>

#include "runtime/model_checker/explore.h"
#include "testing/system/exploration.h"
#include "testing/system/simulation.h"
#include "testing/trial.h"

/// Runs a trial or a search for a test outside the course, and puts the result into words. A failed
/// run is shrunk, explained, and saved as a page.
namespace octet::grading {

/// The test that is running, and the line from which it has called us.
struct Caller {
  std::string test;  // Suite.Name
  std::uint64_t seed = 1;
  std::source_location site;
  /// Makes the framework's failed expectations end just the current run.
  Scenario (*guard)(Scenario) = nullptr;
};

struct TestReport {
  bool has_passed = true;
  std::string text;           // the failure, or what a pass has covered
  std::string location = {};  // of the check that has failed, or else of the caller
};

TestReport report_trial(const Trial& trial, const Scenario& play, const Caller& caller);

TestReport report_simulation(const SystemDescription& system, const SimulationOptions& options,
                             const Caller& caller);

/// Leaves any doubts in the `result` (testing/search.h).
TestReport report_search(const model_checker::Model& model, const model_checker::Bounds& bounds,
                         const Caller& caller, model_checker::Result& result);

TestReport report_exploration(const SystemDescription& system, const SearchOptions& options,
                              const Caller& caller);

}  // namespace octet::grading
