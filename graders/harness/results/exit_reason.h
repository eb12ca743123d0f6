#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "graders/harness/results/failure_message.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/sandbox.h"

/// Puts into words how a test process has ended, using its exit status and its last output.
namespace octet::grading {

inline constexpr std::string_view sanitizer_found = "a sanitizer found: ";

/// Explains why the way the process exited is a failure, or returns no text for a normal exit.
FailureMessage abnormal_exit(const Report& report, const SandboxResult& result,
                             const Limits& limits);

/// Returns a sanitizer's report about a child of the test process, such as a server, if any.
std::optional<FailureMessage> sanitizer_finding_in_fork(const SandboxResult& result);

/// Returns the solution's output, without any last words that abnormal_exit() already quotes.
std::string printed_by(const Report& report, const SandboxResult& result);

}  // namespace octet::grading
