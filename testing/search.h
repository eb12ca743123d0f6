#pragma once

#include <optional>
#include <source_location>
#include <string>

#include "runtime/model_checker/explore.h"
#include "runtime/trace/trace.h"

/// Keeps a model check from passing when it has proved less than it seems to.
namespace octet::grading {

/// Like model_checker::explore(), except that the test fails when the result is destroyed, if
/// - a limit has ended the search, and the test has neither chosen it as the depth, nor set
///   Bounds::may_be_cut_off, nor asked whether the search was exhausted(), or
/// - no state has met a goal, and the test hasn't asked whether it was reached().
model_checker::Result search(const model_checker::Model& model, const model_checker::Bounds& bounds,
                             const std::source_location& site);

/// Returns one of the result's doubts, or {} if it has none, and resolves them all.
Violation take_doubt(const model_checker::Result& result);

/// Returns a sentence about a search that a limit has ended, or "" for any other.
std::string describe_cut_off(const model_checker::Result& result);

/// Returns the run that leads to the result's violation, unless it can't be repeated.
std::optional<trace::Trace> counterexample_of(const model_checker::Model& model,
                                              const model_checker::Result& result);

}  // namespace octet::grading
