#pragma once

#include "runtime/model_checker/explore.h"
#include "runtime/trace/trace.h"

namespace octet::model_checker {

/// The result's trace as a trace file, for `./lab view` and all other readers. `model` is the model
/// that was searched. The caller adds the title.
///
/// - Nothing takes time in the model checker, so each event gets a second: event 4 of the
///   counterexample is at 4 s.
/// - Records are durable at once.
/// - The plan lists the faults. The witnesses of a violation are the faults and the last event,
///   since a shortest run has no fault that it does not need.
/// - When there is a violation and some node has written records, notes at the end show all disks.
trace::Trace trace_of(const Model& model, const Result& result);

}  // namespace octet::model_checker
