#pragma once

#include <string>

#include "runtime/trace/trace.h"
#include "tools/student/compare/measures.h"

namespace octet::compare {

/// Breaks down the cost of a run, with one line for each of the three largest contributors:
///
///      85%  400 × Push, mostly in entries.value; they grow during the run
///
/// We group messages and records by name, and estimate bytes from the values in the trace. Time
/// can't be divided up in this way, since timers run concurrently, so for a measure of time we just
/// list the most frequent timers and how long they ran:
///
///      12 × Retry, after 100 to 1000 ms
///
/// The result is empty if the run contains no such events.
std::string causes(const trace::Trace& run, Counted counted);

}  // namespace octet::compare
