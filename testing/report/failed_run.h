#pragma once

#include <string>

#include "runtime/trace/trace.h"
#include "testing/report/report.h"

/// What follows the sentence of a failure.
namespace octet::grading {

/// The viewer's page without a recording. The build generates its definition.
extern const char* const viewer_page;

/// Tells the story of the run, and saves it beside the test program, as a trace and as a page.
std::string describe_failed_run(trace::Trace trace, const Caller& caller);

/// Gives the command that repeats the test.
std::string repeat_line(const Caller& caller);

}  // namespace octet::grading
