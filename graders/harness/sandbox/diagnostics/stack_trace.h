#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/crash/call_stack.h"

namespace octet::grading {

struct StackFrame {
  static constexpr std::size_t max_shown_length = 1'000;  // template names can be megabytes long

  std::string function;
  std::string file;  // relative to the tree
  int line = 0;      // 0 if unknown

  bool operator==(const StackFrame&) const = default;

  bool is_in_stage() const { return file.starts_with("stage"); }
  bool is_in_grader() const { return file.starts_with("graders/"); }
};

/// Formats a frame as "function at file:line", in which very long names are shortened.
std::string to_string(const StackFrame& frame);

/// The folders and files whose frames would clutter every stack trace.
inline constexpr auto hidden_sources =
    std::to_array<std::string_view>({"graders/harness/graded_test.cc",
                                     "graders/harness/runner/",
                                     "graders/harness/sandbox/",
                                     "graders/harness/sealed/",
                                     "graders/harness/world/guard.cc",
                                     "graders/harness/world/model_check.cc",
                                     "graders/harness/world/model_check.h",
                                     "graders/harness/world/report_run.cc",
                                     "graders/harness/world/saved_schedule.cc",
                                     "graders/harness/world/unreached_goal.cc",
                                     "graders/harness/world/simulate.cc",
                                     "graders/harness/world/simulate.h",
                                     "runtime/check.cc",
                                     "runtime/codec/",
                                     "runtime/minimize/",
                                     "runtime/model_checker/",
                                     "runtime/sim/",
                                     "runtime/support/undefined_behavior.cc",
                                     "runtime/type_erasure/",
                                     "testing/counterexample.cc",
                                     "testing/failure.cc",
                                     "testing/scenario.cc",
                                     "testing/search.cc",
                                     "testing/trial.cc"});

/// Returns the frames of a stack that are worth showing, innermost first. `started_by` is the
/// crashed process's command, whose last word is the program ("" for this one). The result will be
/// empty without debug information or addr2line.
std::vector<StackFrame> stack_trace(const CallStack& stack,
                                    const std::vector<std::string>& started_by);

}  // namespace octet::grading
