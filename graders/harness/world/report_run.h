#pragma once

#include "runtime/model_checker/explore.h"
#include "testing/trial.h"

/// Passes counterexamples on to the supervisor.
namespace octet::grading {

/// Shrinks a failed run, and fails the test after writing the trace.
[[noreturn]] void report_failure(const FinishedRun& failed);

/// Fails the test with the last `max_events` of a run that we can't shrink, either because it is
/// too large or because a handler crashed or hung (sim/progress.h). `handlers` is the number of
/// handler calls before this run.
[[noreturn]] void report_without_shrinking(const Experiment& experiment, const sim::World& failed,
                                           std::uint64_t handlers, std::uint64_t max_events);

/// Fails the test with the model checker's counterexample.
[[noreturn]] void report_model_check(const model_checker::Model& model,
                                     const model_checker::Result& result);

/// Writes the trace of a passing run if the invocation requests one.
void keep_passing(const Experiment& experiment);

}  // namespace octet::grading
