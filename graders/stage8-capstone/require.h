#pragma once

#include <fmt/format.h>

#include <utility>

#include "graders/harness/graded_test.h"

namespace octet::service::grader {

/// Fails the test with the formatted message, followed by `rule`, unless `condition` holds. Note
/// that the arguments are evaluated either way.
template <class... Values>
void require(bool condition, const Citation& rule, fmt::format_string<Values...> message,
             Values&&... values) {
  if (!condition) grading::fail(fmt::format(message, std::forward<Values>(values)...) + rule);
}

/// Like the above, for a message that cites no rule.
template <class... Values>
void require(bool condition, fmt::format_string<Values...> message, Values&&... values) {
  if (!condition) grading::fail(fmt::format(message, std::forward<Values>(values)...));
}

}  // namespace octet::service::grader
