#pragma once

#include <gtest/gtest-spi.h>

#include <functional>
#include <string>
#include <utility>

#include "testing/failure.h"

namespace octet::grading {

/// Scope guard that hands this thread's failed expectations to a listener instead of failing the
/// test. The listener must not use GoogleTest, which holds a lock meanwhile.
class ExpectationRedirect : public testing::ScopedFakeTestPartResultReporter {
 public:
  explicit ExpectationRedirect(std::function<void(Violation)> listener)
      : ScopedFakeTestPartResultReporter(nullptr), listener_(std::move(listener)) {}

  void ReportTestPartResult(const testing::TestPartResult& result) override {
    if (result.passed()) return;

    const std::string prefix = result.skipped() ? "a single run can't be skipped: " : "";
    listener_(
        failed_expectation(prefix + result.message(), result.file_name(), result.line_number()));
  }

 private:
  std::function<void(Violation)> listener_;
};

/// Fails the running test at the violation's location.
inline void add_failure(const Violation& violation) {
  const std::size_t colon = violation.location.rfind(':');
  if (colon == std::string::npos) {
    ADD_FAILURE() << std::string(violation.text);
    return;
  }

  const std::string file = violation.location.substr(0, colon);
  ADD_FAILURE_AT(file.c_str(), std::stoi(violation.location.substr(colon + 1)))
      << std::string(violation.text);
}

}  // namespace octet::grading
