#pragma once

#include "runtime/minimize/minimize.h"
#include "runtime/model_checker/explore.h"
#include "runtime/trace/trace.h"

namespace octet::grading {

/// Traces of longer failing runs are truncated to this many final events. That leaves room for a
/// sharded store to wait out its 30 s deadline without losing the cause.
inline constexpr std::uint64_t max_trace_events = 25'000;

/// Limits the total number of events that we simulate while shrinking a failing run. A time limit
/// would make the resulting counterexample depend on the speed of the machine.
inline constexpr std::uint64_t shrink_event_budget = 300'000;

/// Shrinks a failed run, whose final state is `failed`, and fails the test after writing the trace.
[[noreturn]] void report_failure(const Experiment& first, const sim::World& failed);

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
