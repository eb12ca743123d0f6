#pragma once

#include <gtest/gtest.h>

#include <concepts>
#include <functional>
#include <ostream>

#include "runtime/violation.h"

/// Makes a failed EXPECT_* or ASSERT_* yield a Violation, where GoogleTest would keep only text:
///
///     EXPECT_EQ(count, 3) << quote(command) << " must be applied three times" << cite("4b.8");
namespace octet::grading {

/// Scope guard that hands failed expectations to a listener instead of failing the test (not
/// thread-safe).
class ExpectationRedirect {
 public:
  using Listener = std::function<void(Violation)>;
  explicit ExpectationRedirect(Listener listener);
  ~ExpectationRedirect();
  ExpectationRedirect(const ExpectationRedirect&) = delete;
  ExpectationRedirect& operator=(const ExpectationRedirect&) = delete;

 private:
  Listener before_;
};

namespace detail {

/// Collects whatever a test streams into an expectation.
class Explanation {
 public:
  template <class Value>
  Explanation& operator<<(const Value& value) {
    if constexpr (std::same_as<Value, Citation> || std::same_as<Value, Description> ||
                  std::same_as<Value, Violation>) {
      add(value);
    } else {
      text_ << value;
    }
    return *this;
  }

  Explanation& operator<<(std::ostream& (*manipulator)(std::ostream&)) {
    text_ << manipulator;
    return *this;
  }

 private:
  friend struct FailedExpectation;

  void add(const Violation& piece);

  testing::Message text_;
  Violation pieces_;  // has the rules and mentions, but not the plain text between them
};

struct FailedExpectation {
  /// Reports the failure. As in GoogleTest, this is an assignment because that binds less tightly
  /// than the test's `<<`.
  // NOLINTNEXTLINE(misc-unconventional-assign-operator)
  void operator=(const Explanation& explanation) const;

  testing::TestPartResult::Type type;
  const char* file;
  int line;
  const char* comparison;  // GoogleTest's description of the values
};

}  // namespace detail
}  // namespace octet::grading

// Every assertion of GoogleTest ends in one of these two macros. If a future version renames them,
// `<< cite(...)` will stop compiling, so no rule can be lost unnoticed.
#undef GTEST_NONFATAL_FAILURE_
#define GTEST_NONFATAL_FAILURE_(comparison)                                                \
  ::octet::grading::detail::FailedExpectation{::testing::TestPartResult::kNonFatalFailure, \
                                              __FILE__, __LINE__, comparison} =            \
      ::octet::grading::detail::Explanation()

#undef GTEST_FATAL_FAILURE_
#define GTEST_FATAL_FAILURE_(comparison)                                                       \
  return ::octet::grading::detail::FailedExpectation{::testing::TestPartResult::kFatalFailure, \
                                                     __FILE__, __LINE__, comparison} =         \
             ::octet::grading::detail::Explanation()
