#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "graders/harness/results/results.h"
#include "graders/harness/runner/command_line.h"

namespace octet::grading {

/// Prepares the failure that the scorecard shows first.
class ShownFailure {
 public:
  ShownFailure(const Stage& stage, const GradeOptions& options)
      : stage_(stage), options_(options) {}

  /// Implements Listener::on_failing_step.
  std::optional<std::string> preview(std::span<TestResult> tests);

  /// Reruns the test to shrink its schedule, unless we already have. This replaces the trace and
  /// the explanation, but never the verdict. Returns false if the user has interrupted us.
  bool shrink(Results& results);

 private:
  const Stage& stage_;
  const GradeOptions& options_;
  std::pair<std::string, std::uint64_t> shrunk_;  // the test and its seed
};

}  // namespace octet::grading
