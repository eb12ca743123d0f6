#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "graders/harness/results/results.h"
#include "graders/harness/runner/command_line.h"

namespace octet::grading {

/// Optional callbacks for partial results.
struct Listener {
  /// Invoked at startup, every two seconds while tests are completing, and once more when the run
  /// finishes or is interrupted.
  std::function<void(const std::vector<TestResult>&)> on_progress = {};

  /// Invoked at most once, if runs remain when the earliest failing step is known. It receives the
  /// tests up to the end of that step, and can improve their explanations. Returns a report to show
  /// in the meantime, or nullopt if the user has interrupted it.
  std::function<std::optional<std::string>(std::span<TestResult>)> on_failing_step = {};
};

/// Runs the tests in parallel, one process per test and seed, after deleting their old traces. The
/// further seeds of all tests come last. Progress is reported on stderr.
///
/// Returns results in the order of `tests`, including any left unfinished when `options.time_limit`
/// expired, or nullopt if interrupted by SIGINT, SIGTERM or SIGHUP. In either case, all child
/// processes have exited.
std::optional<std::vector<TestResult>> run_tests(const std::vector<RegisteredTest>& tests,
                                                 const GradeOptions& options,
                                                 const Listener& listener = {});

}  // namespace octet::grading
