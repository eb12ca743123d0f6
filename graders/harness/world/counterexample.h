#pragma once

#include <string>
#include <vector>

#include "runtime/trace/trace.h"

namespace octet::grading {

/// The counterexample of a run, a line for each event that trace::summary_events() chooses, with
/// the notes of the test. A line begins with the number that the event has in the trace.
std::vector<std::string> counterexample_of(const trace::Trace& trace);

}  // namespace octet::grading
