#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "graders/harness/results/story_line.h"
#include "graders/harness/results/violation.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/sandbox.h"
#include "graders/harness/sandbox/test_process.h"
#include "runtime/sim/work.h"

namespace octet::grading {

/// The property that the audit checks (world/audit.h).
inline constexpr const char* audited_property = "a node depends only on its own events";

/// The outcome of one run of one test, in words. All texts are printable.
struct Outcome {
  bool passed = false;
  bool no_result = false;                  // the machine could not judge it
  std::vector<std::string> messages = {};  // why it did not pass
  std::vector<std::string> trace = {};     // the functions of a crash, innermost first
  std::vector<std::string> steps = {};     // the lines of log_step(), without numbers
  std::size_t steps_left_out = 0;          // lines missing after the first Report::first_steps
  std::size_t steps_after_failure = 0;     // a test may go on after its first failure
  std::string printed = {};                // output of the solution on stdout and stderr
  std::string trace_file = {};             // the trace of the failing run, if there is one
  std::uint64_t events = 0;                // of that run; 0 without a run
  std::uint64_t fingerprint = 0;           // equal with every seed if the test is not randomized
  std::string hung_function = {};          // the function that did not return, if one did not
  bool can_be_played = false;              // the model checker has found the failure
  bool suspects_memory = false;            // the address sanitizer may explain the failure
  Violation violation = {};                // of the first message
  std::string exhausted = {};              // the message about the limit on memory or output
  std::string audit = {};                  // the sentence about a node that failed the audit
  double seconds = 0;
  double cpu_seconds = 0;  // CPU time of the solution and of the test itself
  sim::Work work = {};     // of its simulated runs
  bool is_observed =
      false;  // the first failure is something that happened, not a crash or a timeout
  std::vector<StoryLine> story = {};  // of a simulated run
  std::string retold = {};            // the part of the first message that the story tells, too
};

/// The outcome of a test that the machine could not judge.
Outcome no_result(const std::string& reason);

/// Decides whether the test passed. It passes only if the grader's own code ran to its end and
/// recorded no failure, the process ended as the grader ends it, and no child process is left.
Outcome outcome_of(const Report& report, const SandboxResult& result, const Limits& limits,
                   const TestInvocation& invocation);

/// The model checker only knows that a node's serialize() lacks something. This replaces its
/// sentence by the one for its class in `unlisted`, which ./lab has found in the source
/// (tools/shared/submission/classes.h).
void name_unlisted_member(const std::map<std::string, std::string>& unlisted, Outcome& outcome);

/// Encodes an outcome for the pipe from the supervisor to the runner.
std::string encode(const Outcome& outcome);
Outcome decode(const std::string& text);

}  // namespace octet::grading
