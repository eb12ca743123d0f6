#include "graders/dsl/world/report_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>

#include "graders/dsl/graded_test.h"
#include "graders/dsl/results/report.h"
#include "graders/dsl/sandbox/poison.h"
#include "graders/dsl/sandbox/test_process.h"
#include "graders/dsl/world/story.h"
#include "runtime/search/trace_of.h"
#include "runtime/trace/changes.h"
#include "runtime/trace/json_lines.h"
#include "runtime/trace/text.h"

namespace octet::grading {
namespace {

/// How many events shrinking may take in all its runs together: a second or two. Counting events
/// instead of time gives the same story on every machine.
constexpr std::uint64_t events_to_spend = 300'000;
constexpr std::uint64_t events_in_trace = 100'000;

/// Notes the failure, so that it still counts if a run crashes the process during shrinking.
void note_in_case(const std::string& failure) {
  if (report() != nullptr) report()->known.set(failure);
}

/// Notes that two runs of one seed differ, and returns the likely reasons.
std::string note_difference() {
  if (report() != nullptr) report()->runs_differ = true;
  return "the same events had different effects. First look for invalid memory: a reference to an "
         "erased element, the end() of a container, or an uninitialised variable. Otherwise a node "
         "uses a clock, a random number, an address or a global.\n";
}

std::size_t most_runs(const sim::World& world) {
  return static_cast<std::size_t>(
      std::clamp<std::uint64_t>(events_to_spend / (world.events() + 1), 10, 2'000));
}

void tell_story(const trace::Trace& trace) {
  if (report() != nullptr) report()->events = trace.events.size();
  for (std::string& line : story_of(trace)) tell(std::move(line));
}

/// Names the first event with bytes of freed memory. It may lie long before the failure.
std::string first_poison(const trace::Trace& trace) {
  for (std::size_t i = 0; i < trace.events.size(); ++i) {
    const trace::Event& event = trace.events[i];
    if (poison::is_in(event.json, poison::freed)) {
      return fmt::format("\nevent {}: {} {}", i + 1, place_of(event), in_words(event));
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

/// Writes the trace to a file if the test order names a folder. `more` tells two traces of a test
/// apart. Returns the file's name, or an empty one.
std::string keep_trace(trace::Trace trace, std::string_view more = "") {
  const TestOrder& order = current_order();
  if (order.traces.empty()) return {};
  trace.title = order.test;
  trace.replay = order.replay;
  shorten(trace);
  const std::string file = fmt::format(
      "{}/{}", order.traces, trace::file_name(order.test + std::string(more), order.seed));
  std::ofstream out(file, std::ios::binary);
  write_json_lines(out, trace);
  if (!out.flush()) return {};  // a full disk must not fail a solution
  if (report() != nullptr && more.empty()) report()->trace_file.set(file);
  return file;
}

/// The beginning of a run. What happens after two runs differ explains nothing.
trace::Trace until(trace::Trace trace, std::size_t last) {
  trace.events.resize(std::min(last, trace.events.size()));
  trace.witnesses = {trace.events.size()};
  return trace;
}

/// An event of a run in words, with what tells it from its twin in another run: its time, or the
/// state that its node shows afterwards.
std::string words(const trace::Trace& trace, trace::Events::const_iterator event,
                  const trace::Trace& other, trace::Events::const_iterator twin) {
  if (event == trace.events.end()) return "the run was over";
  const std::string text = fmt::format("{} {}", place_of(*event), in_words(*event));
  if (twin == other.events.end()) return text;
  if (event->at != twin->at) return fmt::format("at {} {}", trace::time_text(event->at), text);
  const std::vector<trace::Change> changes = trace::changes(twin->state, event->state);
  if (in_words(*event) != in_words(*twin) || changes.empty()) return text;
  const trace::Change& value = changes.front();
  return fmt::format("{}, and it shows {}: {}", text, value.field,
                     value.after.empty() ? "nothing" : value.after);
}

}  // namespace

void keep_passing(const Experiment& experiment, const sim::Plan& plan) {
  const TestOrder& order = current_order();
  if (!order.keep_passing) return;
  keep_trace(traced(experiment, plan, events_in_trace, order.stop_at));
}

void report_failure(const Experiment& experiment, const sim::Plan& plan, const sim::World& failed) {
  if (current_order().verdict_only) fail(failed.failure(), failed.property());
  note_in_case(failed.failure());
  const Minimized smallest = minimize(experiment, plan, most_runs(failed));
  if (smallest.property.empty())
    fail(note_difference() + "Only one run failed: " + failed.failure());
  const trace::Trace trace = traced(experiment, smallest, events_in_trace, current_order().stop_at);
  keep_trace(trace);
  tell_story(trace);
  const std::string text =
      (smallest.is_repeatable ? "" : note_difference()) + smallest.story() + first_poison(trace);
  fail({text, smallest.failure.mentions}, smallest.property);
}

void report_unfinished(const Experiment& experiment, const sim::Plan& plan,
                       std::uint64_t handlers) {
  sim::Progress& progress = report()->progress;
  const bool is_in_run = progress.fatal > handlers && progress.fatal <= progress.handlers;
  progress.fatal = is_in_run ? progress.fatal + progress.handlers - handlers : 0;
  const trace::Trace trace = traced(experiment, plan, events_in_trace);
  keep_trace(trace);
  tell_story(trace);
  fail(trace.violation);
}

void report_search(const search::Model& model, const search::Result& result) {
  // The trace runs every handler once more, which a handler that does not return must not do.
  const trace::Trace trace =
      current_order().fatal_handler == 0 ? search::trace_of(model, result) : trace::Trace();
  if (report() != nullptr) report()->events = std::max(trace.events.size(), result.trace.size());
  if (!trace.events.empty()) keep_trace(trace);
  std::string story = result.story();
  while (story.ends_with('\n')) story.pop_back();
  fail({std::move(story), result.violation.mentions}, result.invariant);
}

void report_difference(const trace::Trace& first, const trace::Trace& second) {
  const auto [one, other] = std::ranges::mismatch(first.events, second.events);
  const std::string again = keep_trace(second, ".again");
  const std::string kept = keep_trace(first);
  std::string text = note_difference();
  if (first.events == second.events) {
    tell_story(first);
    fail(text + "In two more runs with the same events the effects were equal.");
  }
  const auto number = static_cast<std::size_t>(one - first.events.begin()) + 1;
  tell_story(until(first, number));
  text += fmt::format("Event {} was in one run: {}\nand in the other: {}", number,
                      words(first, one, second, other), words(second, other, first, one));
  if (!again.empty()) {
    text += fmt::format("\nside by side: ./lab view {} --compare {}", kept, again);
  }
  fail(std::move(text));
}

}  // namespace octet::grading
