#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <vector>

#include "graders/harness/sandbox/rule_kinds.h"

namespace octet::grading {

/// Exit status of a test process whose grader code ran to completion. Any other status means that
/// the solution terminated the process.
constexpr int finished_exit = 113;

struct TestInvocation {
  std::string test = {};  // Suite.Name
  std::uint64_t seed = 1;
  std::uint64_t seeds = 1;        // number of consecutive seeds to run
  int report_descriptor = -1;     // -1 without a supervisor, as in a debugger
  std::string traces = {};        // folder for traces, or empty to write none
  std::string replay = {};        // command that replays such a trace
  bool keep_passing = false;      // also write a trace if the test passes
  bool shows_prints = false;      // report the solution's output even on a pass
  bool verdict_only = false;      // skip shrinking and the counterexample
  bool checks_coverage = false;   // fail if a coverage mark is not reached (coverage.h)
  bool explains_audit = false;    // record long values and views, so that a finding can show them
  bool shrinks_schedule = false;  // this run only looks for a shorter counterexample
  std::string schedule = {};      // file with a schedule to play back instead of simulating
  /// If not -1, an audit recording to replay instead of running the test (world/auditor.h).
  int recording_descriptor = -1;
  std::uint64_t stop_at = 0;  // event at which a debugger stops, or 0
  /// Number of the handler that crashed or hung in an earlier, identical run (sim/progress.h).
  std::uint64_t fatal_handler = 0;
  std::string program = {};              // executable with the test; empty for this one
  std::vector<std::string> worker = {};  // command that starts a worker; empty unless sealed
  RuleKinds rules = {};  // not passed as arguments, since the test process looks them up itself
};

/// Returns this test process's invocation, or a default one in other processes.
const TestInvocation& current_invocation();

/// Returns the process that tests should measure and limit, which is the worker when sealed and
/// otherwise this one.
pid_t solution_process();

/// Stops the worker, if there is one. Fails the test if the solution has closed our descriptors.
void stop_worker();

/// Sets up the report and current_invocation(), after which test bodies can run in this process.
void become_test_process(const TestInvocation& invocation);

/// Records this violation for the failure that this thread is about to report to GoogleTest,
/// instead of one made from its message.
void attribute_next_failure_to(Violation violation);

/// Entry point of the audit's replay, or null if the audit isn't linked in.
inline void (*replay_recording)(int descriptor) = nullptr;

/// The main function of a test process: runs one graded test and writes the report.
[[noreturn]] void run_in_this_process(const TestInvocation& invocation);

/// Prepares for running untrusted code by routing crashes and uncaught exceptions to the given
/// report and recording a baseline for lost_descriptors().
void watch_this_process(int report_descriptor);

/// Lists the grader's descriptors that the solution has closed or replaced, such as "standard
/// output", or returns "" if all are intact.
std::string lost_descriptors();

}  // namespace octet::grading
