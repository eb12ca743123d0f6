#include "graders/harness/world/simulate.h"

#include <memory>
#include <optional>

#include "graders/harness/graded_test.h"
#include "graders/harness/results/violation.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/world/guard.h"
#include "graders/harness/world/report_run.h"
#include "graders/harness/world/shrunk_run.h"
#include "runtime/minimize/minimize.h"
#include "runtime/random.h"
#include "runtime/sim/timeout.h"
#include "runtime/sim/work.h"

namespace octet::grading {
namespace {

/// How many events we spend on runs that fail harmlessly, which can be far longer than those that
/// pass. This amounts to a second or two.
constexpr std::uint64_t max_failed_events = 300'000;

std::uint64_t seed_of(std::uint64_t run) {
  // Read the seed directly, because calling seed() would mark the test as randomized.
  const std::uint64_t first = current_invocation().seed;
  return run == 0 ? first : mix(mix(first) ^ run);
}

void note_fingerprint(std::uint64_t of_first_run) {
  if (report() != nullptr) report()->fingerprint = mix(report()->fingerprint ^ of_first_run);
}

std::uint64_t handlers_so_far() {
  return report() != nullptr ? report()->progress.handlers : 0;
}

/// A finished run, with everything that a report needs in case it has failed.
struct Run {
  Experiment experiment;
  std::unique_ptr<sim::World> world;
  std::uint64_t earlier_handlers = 0;  // handler calls in this process before the run began
  bool has_timed_out = false;
};

Run run_once(const Experiment& experiment) {
  Run run{.experiment = experiment,
          .world = std::make_unique<sim::World>(experiment.seed, experiment.options),
          .earlier_handlers = handlers_so_far()};

  sim::work_so_far() = {.runs = 1};
  experiment.play(*run.world);
  if (report() != nullptr) report()->work += sim::work_so_far();

  run.has_timed_out = sim::has_timed_out;
  return run;
}

/// Whether the run that has just failed shows a crash or a violation of a safety rule.
bool does_harm(const Run& run) {
  const FailureKind kind = kind_of_failure(*run.world, run.experiment.options);
  if (kind != FailureKind::wrong_result) return kind == FailureKind::crash;
  return cites_safety_rule(run.world->failure() + run.world->property(),
                           current_invocation().safety_rules);
}

[[noreturn]] void report_failed_run(const Run& run) {
  sim::has_timed_out = run.has_timed_out;
  if (current_invocation().fatal_handler != 0) {
    report_without_shrinking(run.experiment, *run.world, run.earlier_handlers, max_trace_events);
  }
  report_failure(run.experiment, *run.world);
}

}  // namespace

void simulate(const Trial& trial, const std::function<void(sim::World&)>& play) {
  const auto experiment_of = [&](std::uint64_t run) {
    Experiment experiment{.seed = seed_of(run), .options = trial.options, .play = guarded(play)};
    if (report() != nullptr) experiment.options.progress = &report()->progress;
    experiment.options.keep_fingerprint = run == 0;
    return experiment;
  };

  ++current_scenario;
  if (const std::string& file = current_invocation().schedule; !file.empty()) {
    check_schedule(experiment_of(0), file);
    return;
  }

  // After a harmless failure, we go on to look for a harmful one. Otherwise, a missed deadline
  // could hide a safety violation, and fixing the former would lower the score.
  const TestInvocation& invocation = current_invocation();
  const bool looks_for_harm = !invocation.verdict_only && !invocation.safety_rules.empty();
  std::optional<Run> first_failed;
  std::uint64_t failed_events = 0;

  for (std::uint64_t i = 0; i < trial.runs && failed_events < max_failed_events; ++i) {
    Run run = run_once(experiment_of(i));
    const bool is_crash_replay = invocation.fatal_handler != 0;
    if (i == 0 && !is_crash_replay) note_fingerprint(run.world->fingerprint());
    if (run.world->failure().empty()) continue;
    if (!looks_for_harm || does_harm(run)) report_failed_run(run);

    failed_events += run.world->events();
    if (!first_failed) first_failed = std::move(run);
  }

  if (first_failed) report_failed_run(*first_failed);
  keep_passing(experiment_of(0));
}

void simulate_untraced(const sim::WorldOptions& options,
                       const std::function<void(sim::World&)>& play) {
  constexpr std::uint64_t traced_events = 60;
  Experiment experiment{.seed = seed(), .options = options, .play = guarded(play)};
  if (report() != nullptr) experiment.options.progress = &report()->progress;

  const std::uint64_t handlers = handlers_so_far();
  sim::World world(experiment.seed, experiment.options);
  experiment.play(world);
  if (world.failure().empty()) return;
  report_without_shrinking(experiment, world, handlers, traced_events);
}

}  // namespace octet::grading
