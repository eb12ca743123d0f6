#include "graders/harness/results/outcome.h"

#include <fmt/format.h>
#include <signal.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>

#include "graders/harness/results/exit_reason.h"
#include "graders/harness/results/violation_json.h"
#include "graders/harness/results/work_json.h"
#include "graders/harness/sandbox/diagnostics/sanitizer_summary.h"
#include "graders/harness/sandbox/diagnostics/stack_trace.h"
#include "graders/harness/sandbox/jail_incident.h"
#include "graders/harness/sandbox/memory/poison.h"
#include "graders/harness/sandbox/sanitizers.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/text.h"
#include "runtime/codec/json.h"
#include "runtime/support/builtin_properties.h"
#include "runtime/text/untrusted_text.h"

namespace octet::grading {
namespace {

constexpr std::size_t sanitizer_line_width = 65;

/// Strips GoogleTest's "Failed" prefix.
std::string clean_message(std::string message) {
  constexpr std::string_view filler = "Failed\n";
  if (message.starts_with(filler)) message.erase(0, filler.size());
  return message;
}

/// Describes where in the simulated run the process died.
std::string position_in_run(const Report& report) {
  const sim::Progress& at = report.progress;
  if (!at.in_handler || report.finished) return {};
  if (at.now_ns < 0)
    return fmt::format("\nin a handler of node {}, in the model checker", codec::id_text(at.node));
  return fmt::format("\nin a handler of node {}, at {:.6f} s of the run with seed {}",
                     codec::id_text(at.node), static_cast<double>(at.now_ns) / 1e9, at.seed);
}

/// Returns the stack from which the solution threw the exception that crashed it, if any.
std::vector<StackFrame> frames_of_throw(const Report& report, const TestInvocation& invocation,
                                        const Outcome& outcome) {
  // The solution may have caught its last exception, in which case the crash doesn't quote it.
  const std::string what = printable(report.last_throw.what.get());
  const auto quotes_it = [&](const Violation& violation) {
    return violation.text.find(": " + what) != std::string::npos;
  };
  if (what.empty()) return {};
  if (!quotes_it(outcome.violation) && std::ranges::none_of(outcome.later_violations, quotes_it))
    return {};

  std::vector<StackFrame> frames = stack_trace(report.last_throw.stack, {invocation.program});
  if (std::ranges::none_of(frames, &StackFrame::is_in_stage)) return {};
  return frames;
}

/// Builds the stack trace of a crash or an exception. When sealed, the test process dies along with
/// the worker, whose frames we list first.
std::vector<StackFrame> trace_of(const Report& report, const TestInvocation& invocation,
                                 const Outcome& outcome) {
  std::vector<StackFrame> own = frames_of_throw(report, invocation, outcome);
  report.crashes.visit([&](const Report::FatalSignal& crash) {
    if (own.empty())
      own = stack_trace(crash.stack, {invocation.program});  // only the first matters
  });
  if (invocation.worker.empty()) return own;

  std::vector<StackFrame> trace = stack_trace(report.worker_crash, invocation.worker);
  trace.insert(trace.end(), own.begin(), own.end());
  return trace;
}

/// Returns the solution's outermost function in a stack trace, which we blame for a hang.
std::string outermost_function(const std::vector<StackFrame>& trace) {
  const auto caller = std::ranges::find_if(trace, &StackFrame::is_in_grader);
  if (caller == trace.begin()) return {};
  return printable(shortened(std::prev(caller)->function, StackFrame::max_shown_length));
}

/// Returns the limits and denied calls that the solution's jail has reported, each on a new line.
std::string jail_incidents(const SandboxResult& result) {
  std::string incidents;
  std::istringstream errors(result.standard_error.text());
  for (std::string line; std::getline(errors, line);) {
    if (line.starts_with(jail_incident_prefix)) incidents += '\n' + printable(line);
  }
  return incidents;
}

/// Describes the first value in the messages or steps that has this pattern, or returns "".
std::string find_poison(const Outcome& outcome, std::uint64_t pattern) {
  for (const FailureMessage& message : outcome.messages) {
    if (std::string value = poison::find_in(message.text, pattern); !value.empty()) return value;
  }
  for (const std::string& step : outcome.steps) {
    if (std::string value = poison::find_in(step, pattern); !value.empty()) return value;
  }
  return {};
}

/// Collects the failed expectations, followed by the reason for an abnormal exit.
std::vector<FailureMessage> failure_messages(const Report& report, const SandboxResult& result,
                                             const Limits& limits) {
  std::vector<FailureMessage> messages;
  report.failures.visit([&](const Report::Failure& failure) {
    FailureMessage& message = messages.emplace_back(clean_message(printable(failure.text.get())));
    message.details = printable(failure.details.get());
    message.location = printable(failure.location.get());
  });

  if (const FailureMessage reason = abnormal_exit(report, result, limits); !reason.text.empty()) {
    messages.push_back(reason);
    if (!is_too_slow(result, limits)) messages.back().text += position_in_run(report);
  }

  // If the process died during shrinking, lead with the original failure.
  if (!report.finished && !report.failure_before_shrinking.empty()) {
    messages.emplace(messages.begin(), report.failure_before_shrinking.get().text);
    messages.back() = "then, in a shorter run: " + messages.back().text;
    if (is_too_slow(result, limits)) messages.pop_back();  // shrinking used up the time
  }
  return messages;
}

/// Turns an abnormal exit into a violation.
Violation violation_of_exit(const Report& report, const SandboxResult& result,
                            const Limits& limits) {
  Violation violation = abnormal_exit(report, result, limits).text;
  if (is_too_slow(result, limits) || result.hit_output_limit) {
    violation.kind = FailureKind::cost;
    return violation;
  }

  // Outside a handler, we can't tell an endless loop from slow code, so the test's claim decides.
  // The same goes for an endless allocation and wasteful code.
  const bool may_be_slow =
      result.hit_wall_limit || result.hit_memory_limit || is_out_of_cpu(result, limits);
  if (!may_be_slow) violation.kind = FailureKind::crash;
  return violation;
}

/// Lists everything that counts against the solution, in the order in which it was found.
std::vector<Violation> violations_of(const Report& report, const SandboxResult& result,
                                     const Limits& limits) {
  std::vector<Violation> found;
  report.violations.visit([&](const auto& stored) { found.push_back(stored.get()); });

  // A run that has already failed is judged by that failure, whatever happens while we shrink it.
  if (!report.finished && !report.failure_before_shrinking.empty()) {
    found.push_back(report.failure_before_shrinking.get());
  } else if (Violation exit = violation_of_exit(report, result, limits); !exit.empty()) {
    found.push_back(std::move(exit));
  }

  if (report.audit.length > 0) {
    Violation& finding = found.emplace_back(printable(report.audit.get()));
    finding.text.mentions.nodes = {report.audited_node.load()};
    finding.kind = FailureKind::crash;
    finding.property = audited_property;
  }
  return found;
}

/// Gives a failed outcome its violations, each with its kind.
void classify(std::vector<Violation> found, const RuleKinds& rules, Outcome& outcome) {
  // Some failures, such as a skipped test, don't come from one of our checks.
  if (found.empty()) found.emplace_back(outcome.messages.front().text);
  for (Violation& violation : found) violation.kind = rules.kind_of(violation);

  outcome.violation = found.front();
  outcome.later_violations.assign(found.begin() + 1, found.end());
}

/// Whether a process has crashed in a way whose cause can lie far from its stack trace.
bool has_memory_crash(const Report& report) {
  bool has_crashed = report.has_used_freed_memory;
  report.crashes.visit([&](const Report::FatalSignal& crash) {
    if (crash.signal == SIGSEGV || crash.signal == SIGBUS) has_crashed = true;
  });
  return has_crashed;
}

void look_for_memory_errors(const Report& report, Outcome& outcome) {
  const std::string freed = find_poison(outcome, poison::freed);
  const std::string unset = find_poison(outcome, poison::uninitialized);
  const bool has_crashed = has_memory_crash(report);
  outcome.suspects_memory = !sanitized() && (!freed.empty() || report.runs_differ || has_crashed);

  if (!freed.empty()) outcome.messages.emplace_back(freed + " comes from freed memory");
  if (!unset.empty()) {
    outcome.messages.emplace_back(
        unset + " comes from an uninitialized variable, or from unused space in a container");
  }
}

/// Puts a summary of the sanitizer's finding first, since the other failures follow from it.
void lead_with_sanitizer(const SandboxResult& result, Outcome& outcome) {
  using enum FailureMessage::Source;
  const auto finding = std::ranges::find(outcome.messages, sanitizer, &FailureMessage::source);
  if (finding == outcome.messages.end()) return;

  const std::string summary = summarize_sanitizer_report(result.standard_error.text());
  if (summary.empty()) return;

  finding->details = "\nthe sanitizer's own words: " + finding->text.substr(sanitizer_found.size());
  finding->text = std::string(sanitizer_found) + summary;
  std::rotate(outcome.messages.begin(), finding, std::next(finding));

  // The sanitizer, rather than the solution, prints this line and leaves addr2line running.
  const std::size_t line = outcome.printed.rfind(std::string(sanitizer_line_width, '='));
  if (line != std::string::npos) outcome.printed.erase(line);
  std::erase_if(outcome.messages,
                [](const FailureMessage& each) { return each.source == leaked_process; });
}

}  // namespace

const Violation* Outcome::harm() const {
  const auto is_harmful = [](const Violation& each) { return each.kind && does_harm(*each.kind); };
  if (is_harmful(violation)) return &violation;

  const auto later = std::ranges::find_if(later_violations, is_harmful);
  return later == later_violations.end() ? nullptr : &*later;
}

Outcome no_result(const std::string& reason) {
  return {.no_result = true, .messages = {printable(reason)}};
}

Outcome outcome_of(const Report& report, const SandboxResult& result, const Limits& limits,
                   const TestInvocation& invocation) {
  Outcome outcome;
  outcome.messages = failure_messages(report, result, limits);
  outcome.audit = printable(report.audit.get());
  if (!outcome.audit.empty()) {
    outcome.messages.emplace_back(
        outcome.audit +
        "\nLook for a global or static variable, a clock, a random number or an address. "
        "Invalid memory has the same effect: an erased element, end() or an uninitialized "
        "variable.");
  }
  outcome.passed = outcome.messages.empty();
  if (!outcome.passed) classify(violations_of(report, result, limits), invocation.rules, outcome);

  // The verdict is settled. Everything below only explains it.
  if (const auto finding = sanitizer_finding_in_fork(result); finding && !outcome.passed)
    outcome.messages.push_back(*finding);

  if (!outcome.passed && !is_too_slow(result, limits)) {
    const std::vector<StackFrame> trace = trace_of(report, invocation, outcome);
    for (const StackFrame& frame : trace) outcome.trace.push_back(printable(to_string(frame)));
    if (has_timed_out(result, limits)) outcome.hung_function = outermost_function(trace);
  }
  outcome.has_hung_handler = result.hit_handler_limit;
  outcome.has_run_away = outcome.violation.property == rest_property ||
                         (is_out_of_cpu(result, limits) && !is_too_slow(result, limits));
  outcome.missing_code = printable(report.missing_code.get());
  outcome.exhausted = printable(report.exhausted.get());
  if (result.hit_output_limit || result.hit_memory_limit) {
    outcome.exhausted = abnormal_exit(report, result, limits).text;
  }
  outcome.exhausted += jail_incidents(result);

  report.steps.visit(
      [&](const Report::Line& line) { outcome.steps.push_back(printable(line.get())); });
  outcome.steps_left_out = report.steps.left_out();
  outcome.steps_after_failure = report.steps_after_failure;

  outcome.remarks = printable(report.remarks.get());
  outcome.setup = printable(report.setup.get());
  outcome.printed = printed_by(report, result);

  outcome.can_be_played =
      report.progress.now_ns < 0 && (report.progress.in_handler || report.trace_file.length > 0);
  outcome.trace_file = printable(report.trace_file.get());
  outcome.can_shrink = report.can_shrink && outcome.messages.size() == 1;

  outcome.events = report.events;
  outcome.fingerprint = report.fingerprint;
  outcome.seconds = result.wall_seconds;
  outcome.cpu_seconds = result.cpu_seconds;
  outcome.work = report.work;
  outcome.further_seeds = report.further_seeds;

  if (!outcome.passed) look_for_memory_errors(report, outcome);
  lead_with_sanitizer(result, outcome);
  return outcome;
}

void name_unlisted_member(const std::map<std::string, std::string>& unlisted, Outcome& outcome) {
  const std::vector<std::string>& classes = outcome.violation.text.mentions.values;
  if (outcome.violation.property != serialize_property || classes.empty()) return;

  std::string& message = outcome.messages.front().text;
  const auto own = unlisted.find(classes.front());
  const std::size_t end = std::min(message.find('\n'), message.size());
  if (own != unlisted.end()) {
    message.replace(0, end, own->second);
    return;
  }
  // The node's own serialize() lists every member, so suggest the other classes that omit one.
  for (const auto& [name, sentence] : unlisted) message.insert(end, "\nperhaps " + sentence);
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(FailureMessage, text, details, location, source)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StoryLine, rank, when, text)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Outcome, passed, messages, trace, steps, steps_left_out,
                                   steps_after_failure, printed, trace_file, events, fingerprint,
                                   hung_function, seconds, cpu_seconds, work, violation, exhausted,
                                   audit, no_result, suspects_memory, can_be_played, story,
                                   can_shrink, later_violations, missing_code, setup,
                                   may_be_disturbed, further_seeds, remarks, has_hung_handler,
                                   has_run_away)

std::string encode(const Outcome& outcome) {
  return nlohmann::json(outcome).dump();
}

Outcome decode(const std::string& text) {
  const nlohmann::json json = nlohmann::json::parse(text, nullptr, /*allow_exceptions=*/false);
  if (!json.is_discarded()) return json.get<Outcome>();
  return no_result("the grader's own process for this test died");
}

}  // namespace octet::grading
