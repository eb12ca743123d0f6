#pragma once

#include <source_location>

#include "runtime/model_checker/explore.h"

namespace octet::grading {

/// Explores every order of events within `bounds`. On a violation, writes a trace of the shortest
/// counterexample and fails the test. A student's own test also fails if the search is cut off or
/// misses a goal, unless it asks about that (testing/search.h).
///
///     const auto result = model_check(model, {.max_depth = 20});
///     EXPECT_TRUE(result.exhausted()) << result.summary();
///     EXPECT_TRUE(result.reached("both have been inside")) << "the test means nothing otherwise";
model_checker::Result model_check(const model_checker::Model& model,
                                  const model_checker::Bounds& bounds = {},
                                  std::source_location site = std::source_location::current());

/// Optional hook, used by ./lab play, that is called with a counterexample before the test fails.
inline std::function<void(const model_checker::Model&, const model_checker::Result&)>
    on_counterexample;

}  // namespace octet::grading
