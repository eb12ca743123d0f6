#include "graders/harness/world/report/report_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/memory/poison.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/text.h"
#include "graders/harness/world/guard.h"
#include "graders/harness/world/report/shrunk_run.h"
#include "graders/harness/world/setup.h"
#include "runtime/model_checker/trace_of.h"
#include "runtime/support/builtin_properties.h"
#include "runtime/trace/content_limit.h"
#include "runtime/trace/json_lines.h"
#include "runtime/trace/text.h"

namespace octet::grading {
namespace {

/// Records the failure in case the process crashes during shrinking, or fails immediately if no
/// explanation is wanted.
void record_before_shrinking(const Violation& violation) {
  if (current_invocation().verdict_only) fail(violation);
  if (report() != nullptr) report()->failure_before_shrinking.set(violation);
}

/// Records that two runs with the same seed diverged, and returns the likely causes.
std::string note_difference() {
  if (report() != nullptr) report()->runs_differ = true;
  return "the same events had different effects. First look for invalid memory: a reference to an "
         "erased element, the end() of a container, or an uninitialized variable. Otherwise a node "
         "uses a clock, a random number, an address or a global.\n";
}

std::size_t max_runs(std::uint64_t events) {
  constexpr std::uint64_t fewest = 1;  // to see whether the failure repeats
  constexpr std::uint64_t most = 2'000;
  return static_cast<std::size_t>(std::clamp(shrink_event_budget / (events + 1), fewest, most));
}

/// If a nemesis run took long to fail, tries other seeds to find one that fails the same way
/// sooner. Shrinking alone can't do this, since it can't change choices derived from the seed, such
/// as the cluster size. Returns the shortest failing experiment and its number of events.
std::pair<Experiment, std::uint64_t> shortest_failure(Experiment best, const sim::World& failed) {
  constexpr std::uint64_t short_run = 300;
  std::uint64_t events = failed.events();
  const auto is_injected = [](const sim::Fault& fault) { return fault.number != 0; };
  if (events > best.options.max_events || std::ranges::none_of(failed.faults(), is_injected))
    return {best, events};

  Random seeds(best.seed, "other runs");
  for (std::uint64_t spent = events; events > short_run && spent < shrink_event_budget / 2;
       spent += events) {
    sim::WorldOptions options = best.options;
    options.max_events = events - 1;
    sim::World world(seeds.next(), options);
    best.play(world);
    if (!world.violation().is_like(failed.violation())) continue;

    best.seed = world.seed();
    events = world.events();
  }
  return {best, events};
}

/// When grading an external program (--program), limits each shrinking run to slightly more than
/// `events`, the length of the failing run. Events are slow in that mode, and a passing run can be
/// many times longer.
Experiment with_short_runs(Experiment experiment, std::uint64_t events) {
  std::uint64_t& max_events = experiment.options.max_events;
  if (std::getenv("OCTET_PROGRAM")) max_events = std::min(max_events, events + events / 4 + 100);
  return experiment;
}

/// Traces the last `max_events` of a run whose length is `events`.
trace::Trace traced_end(Experiment experiment, const sim::Plan& plan, std::uint64_t events,
                        std::uint64_t max_events) {
  experiment.options.trace_after = events - std::min(events, max_events);
  return traced(experiment, plan, events + max_events, current_invocation().stop_at);
}

std::uint64_t count_events(const Experiment& experiment, const sim::Plan& plan) {
  sim::World world(experiment.seed, experiment.options);
  world.apply(plan);
  experiment.play(world);
  return world.events();
}

/// For --prints, forwards the run's printed lines to the test's output.
void show_prints(const trace::Trace& trace) {
  if (!current_invocation().shows_prints) return;
  for (const trace::Event& event : trace.events) {
    for (const std::string& line : lines_printed_in(event)) {
      fmt::print("{}  {}: {}\n", trace::time_text(event.at), actor_of(event), line);
    }
  }
}

/// Describes the first event containing poison, which can be long before the failure.
std::string first_poison(const trace::Trace& trace) {
  for (std::size_t i = 0; i < trace.events.size(); ++i) {
    const trace::Event& event = trace.events[i];
    if (!poison::find_in(event.json, poison::freed).empty() ||
        !poison::find_in(event.json, poison::uninitialized).empty()) {
      return fmt::format("\nevent {}: {}", i + 1, with_actor(event));
    }
  }
  return {};
}

std::string trace_path() {
  const TestInvocation& invocation = current_invocation();
  return invocation.traces + "/" + trace::file_name(invocation.test, invocation.seed);
}

/// Writes the trace to the invocation's folder, if there is one.
void save_trace(trace::Trace trace) {
  const TestInvocation& invocation = current_invocation();
  if (invocation.traces.empty()) return;

  trace.title = invocation.test;
  trace.replay = invocation.replay;
  trace.setup = describe_setup(trace.nodes);
  trace::ContentLimit().apply(trace.events);  // the model checker has no recorder

  const std::string file = trace_path();
  std::ofstream out(file, std::ios::binary);
  write_json_lines(out, trace);
  if (!out.flush()) return;  // a full disk must not fail a solution
  if (report() != nullptr) report()->trace_file.set(file);
}

/// Saves the trace, from which the supervisor gets an explanation (runner/explanation.h).
void save_failed_run(const trace::Trace& trace) {
  save_trace(trace);
  show_prints(trace);
  if (report() == nullptr) return;
  report()->events += trace.events.size();
  report()->setup.set(describe_setup(trace.nodes));
}

/// What we say about a failed run. A short report omits the details, which its story repeats.
struct Wording {
  std::string text;
  std::string details = {};
};

/// Saves the trace of a failed run, and fails the test. The kind comes from `judged`, the failure
/// that decided the verdict, so that no explanation can change a score.
[[noreturn]] void fail_with_trace(Violation judged, trace::Trace trace, Wording wording) {
  judged.kind = trace.kind = current_invocation().rules.kind_of(judged);
  save_failed_run(trace);

  if (judged.property == expectation_property) wording.details.insert(0, "\nat " + judged.location);
  if (report() != nullptr) report()->details.set(wording.details);

  judged.text = {wording.text, trace.violation.mentions};
  judged.is_timeout = trace.is_timeout;
  judged.witnesses = trace.witnesses;
  fail(std::move(judged));
}

/// Fails the test with a shrunk schedule, or without any trace if there is none.
[[noreturn]] void report_shrunk_run(const Experiment& experiment, const Minimized& smallest) {
  const auto trace = shrunk_run(experiment, smallest, trace_path() + ".schedule");
  if (!trace) fail(smallest.failure);

  const auto steps = std::ranges::count_if(trace->events, [](const trace::Event& event) {
    return event.kind <= trace::Event::Kind::input;
  });
  const std::string remark = fmt::format(
      "\n{} steps are enough if the other messages are lost and timers are late", steps);
  fail_with_trace(smallest.failure, *trace, {.text = trace->violation, .details = remark});
}

}  // namespace

void keep_passing(const Experiment& experiment) {
  const TestInvocation& invocation = current_invocation();
  if (!invocation.keep_passing && !invocation.shows_prints) return;

  constexpr std::uint64_t max_events = 100'000;
  trace::Trace trace = traced(experiment, sim::Plan(), max_events, invocation.stop_at);
  show_prints(trace);
  if (invocation.keep_passing) save_trace(std::move(trace));
}

void report_failure(const Experiment& first, const sim::World& failed) {
  record_before_shrinking(failed.violation());

  const auto [experiment, events] = shortest_failure(first, failed);
  const Minimized smallest = minimize(with_short_runs(experiment, events), {}, max_runs(events));
  if (smallest.failure.empty())
    fail(note_difference() + "Only one run failed: " + failed.violation());

  const Experiment shrunk{experiment.seed, smallest.options, experiment.play};
  if (report() != nullptr)
    report()->can_shrink =
        !failed.violation().is_timeout && can_shrink(smallest, failed.playback_rules());
  if (current_invocation().shrinks_schedule) report_shrunk_run(shrunk, smallest);

  const trace::Trace trace =
      traced_end(shrunk, smallest.plan, count_events(shrunk, smallest.plan), max_trace_events);

  const std::string& sentence = smallest.failure.text;
  fail_with_trace(
      failed.violation(), trace,
      {.text = (smallest.is_repeatable ? "" : note_difference()) + sentence + first_poison(trace),
       .details = smallest.report().substr(sentence.size())});
}

void report_without_shrinking(const Experiment& experiment, const sim::World& failed,
                              std::uint64_t handlers, std::uint64_t max_events) {
  if (report() == nullptr) fail(failed.violation());
  record_before_shrinking(failed.violation());

  sim::Progress& progress = report()->progress;
  // The rerun counts its handlers on top of the first run's, so shift the fatal one accordingly.
  const bool is_in_run = progress.fatal > handlers && progress.fatal <= progress.handlers;
  progress.fatal = is_in_run ? progress.fatal + progress.handlers - handlers : 0;

  const trace::Trace trace = traced_end(experiment, {}, failed.events(), max_events);
  report()->events = failed.events() - std::min(failed.events(), max_events);
  fail_with_trace(failed.violation(), trace, {.text = failed.failure()});
}

void report_model_check(const model_checker::Model& model, const model_checker::Result& result) {
  Violation violation = result.violation;
  violation.kind = current_invocation().rules.kind_of(violation);

  // Building a trace reruns every handler, which we can't do if one of the handlers never returns.
  if (current_invocation().fatal_handler != 0) {
    for (const std::string& step : result.trace_lines) log_step(std::string(first_lines(step, 1)));
  } else if (!result.trace.empty()) {
    trace::Trace trace = model_checker::trace_of(model, result);
    trace.kind = violation.kind;
    violation.witnesses = trace.witnesses;
    save_failed_run(trace);
  }

  if (report() != nullptr)
    report()->details.set("\nthe model checker found this run; each second stands for one step");
  if (violation.property == serialize_property) {  // for name_unlisted_member()
    violation.text.mentions.values = {
        std::string(model.make(result.trace.back().node)->class_name())};
  }
  fail(violation);
}

}  // namespace octet::grading
