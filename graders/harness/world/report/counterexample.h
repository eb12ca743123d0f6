#pragma once

#include <string>
#include <vector>

#include "runtime/trace/trace.h"

namespace octet::grading {

/// Formats the events chosen by trace::summary_events(), along with the test's notes, as lines that
/// start with the event number.
std::vector<std::string> counterexample_of(const trace::Trace& trace);

/// For a liveness failure, describes what the stuck node has done since it last made progress
/// (runtime/trace/stall.h), and what keeps happening up to the end.
std::vector<std::string> missed_deadline_of(const trace::Trace& trace);

}  // namespace octet::grading
