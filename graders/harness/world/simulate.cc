#include "graders/harness/world/simulate.h"

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/world/guard.h"
#include "graders/harness/world/report_run.h"
#include "graders/harness/world/shrunk_run.h"
#include "runtime/minimize/minimize.h"
#include "runtime/random.h"
#include "runtime/sim/work.h"

namespace octet::grading {
namespace {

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

void run_once(const Experiment& experiment, bool is_first) {
  const std::uint64_t handlers = handlers_so_far();
  sim::World world(experiment.seed, experiment.options);
  sim::work_so_far() = {.runs = 1};
  experiment.play(world);
  if (report() != nullptr) report()->work += sim::work_so_far();

  const bool is_crash_replay = current_invocation().fatal_handler != 0 && !world.failure().empty();
  if (is_crash_replay) report_without_shrinking(experiment, world, handlers, max_trace_events);
  if (is_first) note_fingerprint(world.fingerprint());
  if (!world.failure().empty()) report_failure(experiment, world);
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

  for (std::uint64_t run = 0; run < trial.runs; ++run) run_once(experiment_of(run), run == 0);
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
