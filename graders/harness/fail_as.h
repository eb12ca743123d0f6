#pragma once

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/failure_kind.h"

namespace octet::grading {

/// Like fail(), for a test that has given up waiting or has seen one of the solution's processes
/// die. Scenarios in the simulator don't need this, because their world knows how they failed.
[[noreturn]] void fail_as(FailureKind kind, const Description& message);

}  // namespace octet::grading
