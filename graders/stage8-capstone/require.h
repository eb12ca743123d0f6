#pragma once

#include <fmt/format.h>

#include <utility>

#include "graders/harness/graded_test.h"

namespace octet::service::grader {

/// Ends the test as failed, with this message, unless the condition holds. The values of the
/// message are computed in any case.
template <class... Values>
void require(bool condition, fmt::format_string<Values...> message, Values&&... values) {
  if (!condition) grading::fail(fmt::format(message, std::forward<Values>(values)...));
}

}  // namespace octet::service::grader
