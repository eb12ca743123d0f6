#pragma once

#include "runtime/model_checker/model.h"
#include "runtime/violation.h"

namespace octet::grading {

/// Fails the test because an exhaustive search of `model` has missed a goal. No single run proves
/// that, so the report shows an attempt that should have come closer: after the model's prefix,
/// some node sends messages, and these and all replies arrive without any fault.
[[noreturn]] void report_unreached_goal(const model_checker::Model& model, Violation violation);

}  // namespace octet::grading
