#pragma once

#include <string>

#include "checker/linearizability/explain/violation.h"
#include "runtime/trace/trace.h"
#include "viewer/run_data.h"

/// Converts a linearizability violation into a trace that the viewer can draw.
namespace octet::view {

struct CheckedRun {
  trace::Trace trace;
  Marks marks;
};

/// Builds a trace consisting of just the clients' calls and returns. `sentence` describes the
/// violation.
CheckedRun client_only_run(const checker::Violation& violation, const std::string& sentence);

/// Annotates the trace from which the history came. Operation positions must be event numbers.
CheckedRun run_with_marks(trace::Trace run, const checker::Violation& violation,
                          const std::string& sentence);

}  // namespace octet::view
