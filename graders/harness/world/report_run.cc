#include "graders/harness/world/report_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>

#include "graders/harness/graded_test.h"
#include "graders/harness/results/report.h"
#include "graders/harness/sandbox/poison.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/world/counterexample.h"
#include "runtime/model_checker/trace_of.h"
#include "runtime/trace/changes.h"
#include "runtime/trace/json_lines.h"
#include "runtime/trace/text.h"

namespace octet::grading {
namespace {

/// How many events shrinking may take in all its runs together: a second or two. Counting events
/// instead of time gives the same counterexample on every machine.
constexpr std::uint64_t shrink_event_budget = 300'000;
constexpr std::uint64_t max_trace_events = 100'000;

/// Notes the failure, so that it still counts if a run crashes the process during shrinking.
void record_before_shrinking(const std::string& failure) {
  if (report() != nullptr) report()->failure_before_shrinking.set(failure);
}

/// Notes that two runs of one seed differ, and returns the likely reasons.
std::string note_difference() {
  if (report() != nullptr) report()->runs_differ = true;
  return "the same events had different effects. First look for invalid memory: a reference to an "
         "erased element, the end() of a container, or an uninitialised variable. Otherwise a node "
         "uses a clock, a random number, an address or a global.\n";
}

std::size_t max_runs(const sim::World& world) {
  return static_cast<std::size_t>(
      std::clamp<std::uint64_t>(shrink_event_budget / (world.events() + 1), 10, 2'000));
}

void log_counterexample(const trace::Trace& trace) {
  if (report() != nullptr) report()->events = trace.events.size();
  for (std::string& line : counterexample_of(trace)) log_step(std::move(line));
}

/// Names the first event with bytes of freed memory. It may lie long before the failure.
std::string first_poison(const trace::Trace& trace) {
  for (std::size_t i = 0; i < trace.events.size(); ++i) {
    const trace::Event& event = trace.events[i];
    if (poison::is_in(event.json, poison::freed)) {
      return fmt::format("\nevent {}: {} {}", i + 1, actor_of(event), to_sentence(event));
    }
  }
  return {};
}

/// Leaves out contents after 50 MB of them. A node can send megabytes in each message.
void shorten(trace::Trace& trace) {
  std::size_t left = 50'000'000;
  for (trace::Event& event : trace.events) {
    for (std::string* json : {&event.json, &event.state}) {
      if (json->size() > left) *json = "\"left out, because this trace is too long\"";
      left -= std::min(left, json->size());
    }
  }
}

/// Writes the trace to a file if the invocation names a folder. `suffix` tells two traces of a test
/// apart. Returns the file's name, or an empty one.
std::string save_trace(trace::Trace trace, std::string_view suffix = "") {
  const TestInvocation& invocation = current_invocation();
  if (invocation.traces.empty()) return {};
  trace.title = invocation.test;
  trace.replay = invocation.replay;
  shorten(trace);
  const std::string file =
      fmt::format("{}/{}", invocation.traces,
                  trace::file_name(invocation.test + std::string(suffix), invocation.seed));
  std::ofstream out(file, std::ios::binary);
  write_json_lines(out, trace);
  if (!out.flush()) return {};  // a full disk must not fail a solution
  if (report() != nullptr && suffix.empty()) report()->trace_file.set(file);
  return file;
}

/// The beginning of a run. What happens after two runs differ explains nothing.
trace::Trace trace_prefix(trace::Trace trace, std::size_t last) {
  trace.events.resize(std::min(last, trace.events.size()));
  trace.witnesses = {trace.events.size()};
  return trace;
}

/// An event of a run in words, with what tells it from its twin in another run: its time, or the
/// state that its node shows afterwards.
std::string describe_divergence(const trace::Trace& trace, trace::Events::const_iterator event,
                                const trace::Trace& other,
                                trace::Events::const_iterator counterpart) {
  if (event == trace.events.end()) return "the run was over";
  const std::string text = fmt::format("{} {}", actor_of(*event), to_sentence(*event));
  if (counterpart == other.events.end()) return text;
  if (event->at != counterpart->at)
    return fmt::format("at {} {}", trace::time_text(event->at), text);
  const std::vector<trace::Change> changes = trace::changes(counterpart->state, event->state);
  if (to_sentence(*event) != to_sentence(*counterpart) || changes.empty()) return text;
  const trace::Change& value = changes.front();
  return fmt::format("{}, and it shows {}: {}", text, value.field,
                     value.after.empty() ? "nothing" : value.after);
}

}  // namespace

void keep_passing(const Experiment& experiment, const sim::Plan& plan) {
  const TestInvocation& invocation = current_invocation();
  if (!invocation.keep_passing) return;
  save_trace(traced(experiment, plan, max_trace_events, invocation.stop_at));
}

void report_failure(const Experiment& experiment, const sim::Plan& plan, const sim::World& failed) {
  if (current_invocation().verdict_only) fail(failed.failure(), failed.property());
  record_before_shrinking(failed.failure());
  const Minimized smallest = minimize(experiment, plan, max_runs(failed));
  if (smallest.property.empty())
    fail(note_difference() + "Only one run failed: " + failed.failure());
  const trace::Trace trace =
      traced(experiment, smallest, max_trace_events, current_invocation().stop_at);
  save_trace(trace);
  log_counterexample(trace);
  const std::string text =
      (smallest.is_repeatable ? "" : note_difference()) + smallest.report() + first_poison(trace);
  fail({text, smallest.failure.mentions}, smallest.property);
}

void report_unfinished(const Experiment& experiment, const sim::Plan& plan,
                       std::uint64_t handlers) {
  sim::Progress& progress = report()->progress;
  const bool is_in_run = progress.fatal > handlers && progress.fatal <= progress.handlers;
  progress.fatal = is_in_run ? progress.fatal + progress.handlers - handlers : 0;
  const trace::Trace trace = traced(experiment, plan, max_trace_events);
  save_trace(trace);
  log_counterexample(trace);
  fail(trace.violation);
}

void report_model_check(const model_checker::Model& model, const model_checker::Result& result) {
  // The trace runs every handler once more, which a handler that does not return must not do.
  const trace::Trace trace = current_invocation().fatal_handler == 0
                                 ? model_checker::trace_of(model, result)
                                 : trace::Trace();
  if (report() != nullptr) report()->events = std::max(trace.events.size(), result.trace.size());
  if (!trace.events.empty()) save_trace(trace);
  std::string text = result.report();
  while (text.ends_with('\n')) text.pop_back();
  fail({std::move(text), result.violation.mentions}, result.invariant);
}

void report_difference(const trace::Trace& first, const trace::Trace& second) {
  const auto [one, other] = std::ranges::mismatch(first.events, second.events);
  const std::string again = save_trace(second, ".again");
  const std::string kept = save_trace(first);
  std::string text = note_difference();
  if (first.events == second.events) {
    log_counterexample(first);
    fail(text + "In two more runs with the same events the effects were equal.");
  }
  const auto number = static_cast<std::size_t>(one - first.events.begin()) + 1;
  log_counterexample(trace_prefix(first, number));
  text += fmt::format("Event {} was in one run: {}\nand in the other: {}", number,
                      describe_divergence(first, one, second, other),
                      describe_divergence(second, other, first, one));
  if (!again.empty()) {
    text += fmt::format("\nside by side: ./lab view {} --compare {}", kept, again);
  }
  fail(std::move(text));
}

}  // namespace octet::grading
