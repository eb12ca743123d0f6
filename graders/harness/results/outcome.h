#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "graders/harness/results/failure_message.h"
#include "graders/harness/results/story_line.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/sandbox.h"
#include "graders/harness/sandbox/test_process.h"
#include "runtime/sim/work.h"
#include "runtime/violation.h"

namespace octet::grading {

/// The property that the audit checks (world/audit.h).
inline constexpr const char* audited_property = "a node depends only on its own events";

/// Result of running one test with one seed, with all strings sanitized for printing.
struct Outcome {
  bool passed = false;
  bool no_result = false;                     // a machine fault prevented a verdict
  bool may_be_disturbed = false;              // set only by run_test_once(), whose caller can retry
  std::vector<FailureMessage> messages = {};  // reasons for the failure
  std::vector<std::string> trace = {};        // stack trace of a crash, innermost frame first
  std::vector<std::string> steps = {};        // the lines of log_step(), without numbers
  std::size_t steps_left_out = 0;             // lines missing after the first Report::first_steps
  std::size_t steps_after_failure = 0;        // steps logged after the first failure
  std::string printed = {};                   // output of the solution on stdout and stderr
  std::string trace_file = {};                // the trace of the failing run, if there is one
  std::uint64_t events = 0;                   // length of that run, or 0
  std::uint64_t fingerprint = 0;              // equal with every seed if the test is not randomized
  std::string hung_function = {};             // function that never returned, if any
  bool has_hung_handler = false;              // it has used up the time for one handler
  bool has_run_away = false;                  // it has used up the whole test's events or CPU time
  bool can_be_played = false;                 // the failure came from the model checker
  bool can_shrink = false;                    // the failure allows its schedule to be shrunk
  bool suspects_memory = false;               // the address sanitizer may explain the failure
  Violation violation = {};                   // the first failure, whose kind is known
  std::vector<Violation> later_violations = {};  // a test runs on after a failed expectation
  std::string missing_code = {};    // location of the YOUR_CODE_HERE that ended the test, if any
  std::string exhausted = {};       // error message if the memory or output limit was hit
  std::string audit = {};           // audit finding, if any
  std::uint32_t further_seeds = 0;  // how many more the test asks for (further_seeds.h)
  double seconds = 0;
  double cpu_seconds = 0;             // CPU time of the solution and of the test itself
  sim::Work work = {};                // totals over the simulated runs
  std::vector<StoryLine> story = {};  // the explanation of a simulated run
  std::string setup = {};             // the number of simulated nodes, and their unusual settings
  std::string remarks = {};           // lines about what a passing test has left untested

  /// Returns the first violation that is a crash or violates safety, or null if there is none.
  const Violation* harm() const;
};

/// Creates the outcome for a test that couldn't be judged because of a machine fault.
Outcome no_result(const std::string& reason);

/// Decides the verdict, where passing requires that the grader's own code ran to completion without
/// recording a failure, that the process exited through the grader, and that no child process is
/// left.
Outcome outcome_of(const Report& report, const SandboxResult& result, const Limits& limits,
                   const TestInvocation& invocation);

/// Replaces the model checker's generic complaint about an incomplete serialize() with the class's
/// entry in `unlisted`, which ./lab derives from the source (tools/shared/submission/classes.h).
void name_unlisted_member(const std::map<std::string, std::string>& unlisted, Outcome& outcome);

/// Encodes an outcome for the pipe from the supervisor to the runner.
std::string encode(const Outcome& outcome);
Outcome decode(const std::string& text);

}  // namespace octet::grading
