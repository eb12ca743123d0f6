#include "graders/harness/runner/supervisor.h"

#include <fmt/format.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <limits>
#include <optional>
#include <stdexcept>
#include <utility>

#include "graders/harness/runner/explanation.h"
#include "graders/harness/sandbox/machine/disturbance.h"
#include "graders/harness/sandbox/machine/machine.h"
#include "runtime/descriptor.h"
#include "runtime/support/builtin_properties.h"
#include "runtime/temporary_folder.h"

namespace octet::grading {
namespace {

/// One run of a test process.
struct TestRun {
  const Report* report = nullptr;
  SandboxResult result = {};
  Outcome outcome = {};
};

std::vector<std::string> arguments_of(const TestInvocation& invocation, int descriptor) {
  std::vector<std::string> arguments{"grader",
                                     "--run-one",
                                     invocation.test,
                                     "--seed",
                                     std::to_string(invocation.seed),
                                     "--seeds",
                                     std::to_string(invocation.seeds),
                                     "--fatal-handler",
                                     std::to_string(invocation.fatal_handler),
                                     "--report-descriptor",
                                     std::to_string(descriptor)};

  if (!invocation.traces.empty()) {
    arguments.insert(arguments.end(),
                     {"--traces", invocation.traces, "--replay", invocation.replay});
  }

  if (invocation.keep_passing) arguments.emplace_back("--keep-passing");
  if (invocation.shows_prints) arguments.emplace_back("--prints");
  if (invocation.verdict_only) arguments.emplace_back("--verdict-only");
  if (invocation.checks_coverage) arguments.emplace_back("--coverage");
  if (invocation.shrinks_schedule) arguments.emplace_back("--shrink-schedule");
  if (!invocation.schedule.empty()) arguments.push_back("--schedule=" + invocation.schedule);
  if (invocation.explains_audit) arguments.emplace_back("--explain-audit");

  arguments.push_back(fmt::format("--recording-descriptor={}", invocation.recording_descriptor));
  for (const std::string& word : invocation.worker) arguments.push_back("--worker=" + word);
  return arguments;
}

bool is_jailed(const TestInvocation& invocation) {
  return invocation.worker.size() > 1;
}

/// Returns true if no child process was large enough to be blamed for exhausting memory.
bool has_used_little_memory(const Limits& limits) {
  rusage used{};
  getrusage(RUSAGE_CHILDREN, &used);
  const std::size_t peak_bytes = static_cast<std::size_t>(used.ru_maxrss) * 1024;
  return peak_bytes < limits.memory / 8;
}

bool is_stopped_by_us(const SandboxResult& result, const Limits& limits) {
  return has_timed_out(result, limits) || result.hit_output_limit || result.hit_memory_limit ||
         result.paused_itself;
}

/// Whether the test process or a server has died of SIGKILL. A judge dies in the same way as its
/// worker.
bool was_killed(const TestRun& run) {
  const int status = run.result.status;
  return (WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL) || run.report->was_server_killed;
}

/// Returns true if the judge received a SIGKILL that the solution could not have sent.
bool is_killed_from_outside(const TestRun& run, const TestInvocation& invocation) {
  const int status = run.result.status;
  const bool is_out_of_reach =
      is_jailed(invocation) && !std::ranges::contains(invocation.worker, "--or-weaker");
  return WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL && is_out_of_reach &&
         !run.report->has_worker_ended;
}

/// Throws std::runtime_error after a machine fault.
TestRun run_test_process(const TestInvocation& invocation, const Limits& limits) {
  int descriptor = -1;
  Report* const report = make_report(descriptor);
  const Descriptor owner(descriptor);
  report->limits = limits;

  const bool replays = invocation.recording_descriptor >= 0;
  std::vector<int> inherited{descriptor};
  if (replays) inherited.push_back(invocation.recording_descriptor);

  const long oom_kills_before = oom_kills();
  TestRun run{report, run_in_sandbox(invocation.program, arguments_of(invocation, descriptor),
                                     inherited, *report, limits)};
  if (invocation.verdict_only) {  // drop the stack traces, which take a second to symbolize
    report->crashes.count = 0;
    report->worker_crash = {};
  }
  run.outcome = outcome_of(*report, run.result, limits, invocation);

  if (report->machine_fault.length > 0)
    throw std::runtime_error(std::string(report->machine_fault.get()));
  if (run.outcome.passed) return run;

  // The solution can't be responsible for this startup failure: a judge contains no student code,
  // and a replay uses a program that has just started successfully.
  if (report->test_process == 0 && (limits.is_sealed || replays)) {
    throw std::runtime_error("a test process did not start: " + run.outcome.messages.front().text);
  }

  if (!was_killed(run) || is_stopped_by_us(run.result, limits) || !has_used_little_memory(limits))
    return run;
  if (oom_kills() > oom_kills_before) throw std::runtime_error("the machine ran out of memory");
  if (is_killed_from_outside(run, invocation)) throw std::runtime_error("the judge was killed");
  return run;
}

bool may_be_disturbed(const TestRun& run, const Limits& limits) {
  if (run.outcome.passed) return false;
  const bool has_missed_deadline = (run.report->needs & static_cast<unsigned>(Need::speed)) != 0;
  const bool lacks_memory = run.report->has_failed_to_allocate && has_used_little_memory(limits);
  const bool is_interrupted =
      run.result.paused_itself ||
      (suggests_disturbance(run.result.status) && !is_stopped_by_us(run.result, limits));

  return run.report->test_process == 0 || run.report->may_be_disturbed || run.result.lost_folder ||
         has_missed_deadline || lacks_memory || is_interrupted;
}

/// Runs a harmless program in the worker's jail. Throws std::runtime_error if that fails.
void probe_jail(std::vector<std::string> worker, const Limits& limits) {
  worker.back() = "true";
  int descriptor = -1;
  const Report* const unused = make_report(descriptor);
  close(descriptor);

  const SandboxResult result = run_in_sandbox(worker.front(), worker, {}, *unused, limits);
  if (result.status == 0) return;
  throw std::runtime_error(
      fmt::format("a jail does not start: {}", last_lines(result.standard_error.text(), 1)));
}

/// Retries until a run shows no sign of outside interference. If all attempts are affected we blame
/// the solution, unless we observed a machine fault, in which case we throw std::runtime_error.
TestRun run_undisturbed(const TestInvocation& invocation, const Limits& limits) {
  TestRun run;
  std::string fault;
  for (int attempt = 0; attempt < max_attempts; ++attempt) {
    try {
      run = run_test_process(invocation, limits);
      probe_machine({.needs = run.report->needs,
                     .has_failed = !run.outcome.passed,
                     .has_timed_out = has_timed_out(run.result, limits)});
      if (!may_be_disturbed(run, limits)) return run;
      if (is_jailed(invocation)) probe_jail(invocation.worker, limits);
    } catch (const std::runtime_error& error) {
      fault = error.what();
    }
  }

  if (!fault.empty()) throw std::runtime_error(fault);
  return run;
}

/// Returns the sequence number of the handler during which a simulation died, or 0 if there is
/// none. If the test had already failed before shrinking, returns the maximum value so that the
/// rerun continues to that failure.
std::uint64_t fatal_handler(const TestRun& run, const Limits& limits) {
  const Report& report = *run.report;
  if (report.finished) return 0;
  if (!report.failure_before_shrinking.empty()) return std::numeric_limits<std::uint64_t>::max();
  const bool died_in_handler = report.progress.in_handler && !is_too_slow(run.result, limits);
  return died_in_handler ? report.progress.handlers : 0;
}

/// A process that dies in a handler can't log a counterexample. We take one from `rerun`, an
/// identical run that stopped just before the fatal handler.
void add_counterexample(Outcome rerun, Outcome& outcome) {
  outcome.steps = std::move(rerun.steps);
  outcome.setup = std::move(rerun.setup);
  outcome.printed.insert(0, rerun.printed);
  outcome.steps_left_out = rerun.steps_left_out;
  outcome.steps_after_failure = rerun.steps_after_failure;
  outcome.trace_file = std::move(rerun.trace_file);
  outcome.events = rerun.events;

  // The rerun explains the failure, but the first run has decided what it costs.
  rerun.violation.kind = outcome.violation.kind;
  outcome.violation = std::move(rerun.violation);

  if (outcome.violation.property != handler_property) return;

  // The first run knows whether the handler has crashed or hung, and the rerun which one it was.
  outcome.messages.push_back(rerun.messages.front());
}

Outcome judge(TestInvocation invocation, const Limits& limits) {
  TestRun run = run_undisturbed(invocation, limits);

  // Rerun audit failures and fatal handlers for better diagnostics. This never changes the verdict.
  invocation.explains_audit = !run.outcome.audit.empty();
  invocation.fatal_handler = invocation.explains_audit ? 0 : fatal_handler(run, limits);
  const bool needs_rerun = invocation.explains_audit || invocation.fatal_handler != 0;
  if (!needs_rerun || invocation.verdict_only || invocation.shrinks_schedule) return run.outcome;

  TestRun rerun = run_undisturbed(invocation, limits);
  if (invocation.explains_audit) return rerun.outcome.audit.empty() ? run.outcome : rerun.outcome;
  const bool is_reproduced = fatal_handler(rerun, limits) == 0 && !rerun.outcome.passed;
  if (is_reproduced) add_counterexample(std::move(rerun.outcome), run.outcome);
  return run.outcome;
}

}  // namespace

Outcome run_test(TestInvocation invocation, const Limits& limits) try {
  // An explanation needs a trace, even if nobody wants to keep it.
  std::optional<TemporaryFolder> scratch;
  if (invocation.traces.empty() && !invocation.verdict_only)
    invocation.traces = scratch.emplace().path();

  Outcome outcome = judge(invocation, limits);
  if (!outcome.passed && !outcome.trace_file.empty()) add_explanation(outcome);
  if (scratch) outcome.trace_file.clear();
  return outcome;
} catch (const std::runtime_error& fault) {
  return no_result(fault.what());
} catch (const Terminated&) {
  _exit(1);
}

Outcome run_test_once(const TestInvocation& invocation, const Limits& limits) try {
  TestRun run = run_test_process(invocation, limits);
  run.outcome.may_be_disturbed = may_be_disturbed(run, limits);
  return run.outcome;
} catch (const std::runtime_error& fault) {
  return no_result(fault.what());
} catch (const Terminated&) {
  _exit(1);
}

}  // namespace octet::grading
