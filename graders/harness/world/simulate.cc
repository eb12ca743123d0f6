#include "graders/harness/world/simulate.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/world/guard.h"
#include "graders/harness/world/report/report_run.h"
#include "graders/harness/world/report/shrunk_run.h"
#include "runtime/minimize/minimize.h"
#include "runtime/random.h"
#include "runtime/sim/work.h"
#include "runtime/support/builtin_properties.h"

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
  bool does_harm = false;              // it shows a crash or a violation of a safety rule
};

struct LookAhead;
LookAhead* look_ahead = nullptr;

/// While in scope, we make a second pass through the test that skips the scenarios so far.
struct LookAhead {
  LookAhead() { look_ahead = this; }
  ~LookAhead() {
    look_ahead = nullptr;
    current_scenario = skipped_scenarios;
  }
  LookAhead(const LookAhead&) = delete;
  LookAhead& operator=(const LookAhead&) = delete;

  std::uint64_t skipped_scenarios = std::exchange(current_scenario, 0);
  std::uint64_t failed_events = 0;
  bool has_found_harm = false;
};

Run run_once(const Experiment& experiment) {
  Run run{.experiment = experiment,
          .world = std::make_unique<sim::World>(experiment.seed, experiment.options),
          .earlier_handlers = handlers_so_far()};

  experiment.play(*run.world);
  const Violation& violation = run.world->violation();
  run.does_harm = !violation.empty() && does_harm(current_invocation().rules.kind_of(violation));
  return run;
}

/// What a failed run takes from `max_failed_events`. A livelock takes all of it, since the next run
/// would most likely go up to its limit on events, too.
std::uint64_t cost_of(const sim::World& failed) {
  return failed.violation().property == rest_property ? max_failed_events : failed.events();
}

/// After a harmless failure, we go on to look for a harmful one. Otherwise, a missed deadline could
/// hide a safety violation, and fixing the former would lower the score.
bool looks_for_harm() {
  return !current_invocation().rules.safety.empty();
}

/// Counts a scenario, and returns whether to run it.
bool begin_scenario() {
  ++current_scenario;
  if (look_ahead == nullptr) return true;
  if (look_ahead->failed_events >= max_failed_events) fail("no harm was found");
  return current_scenario > look_ahead->skipped_scenarios;
}

/// Fails the test if one of its later scenarios does harm, and otherwise leaves no trace. We call
/// the test's body again rather than return to it, because returning would destroy the variables
/// that we need for shrinking the current scenario. Returns the cost of the runs that failed.
std::uint64_t report_harm_in_later_scenarios() {
  const auto test = std::ranges::find_if(graded_tests(), [](const GradedTest& each) {
    return each.suite + "." + each.name == current_invocation().test;
  });
  LookAhead pass;

  try {
    // Whatever the test logs or expects between its scenarios may depend on those that we skip.
    const LogRedirect ignored_steps([](const std::string&) {});
    const ExpectationRedirect ignored_expectations([](const Violation&) {});
    test->body();
  } catch (const Failed&) {
    if (pass.has_found_harm) throw;
  }
  return pass.failed_events;
}

/// Ends the test by calling `report_run` for this failed run, unless we find a worse one. Returns
/// only if we are looking ahead and the run is harmless.
void end_scenario(const Run& failed, std::uint64_t failed_events,
                  void (*report_run)(const Run& failed)) {
  if (look_ahead != nullptr) {
    look_ahead->failed_events += failed_events;
    look_ahead->has_found_harm = failed.does_harm;
    if (!failed.does_harm) return;
  }
  if (!failed.does_harm && looks_for_harm()) {
    // Later scenarios get a budget of their own, unless this one has ended in a livelock.
    const bool is_livelock = failed.world->violation().property == rest_property;
    const std::uint64_t later = is_livelock ? 0 : report_harm_in_later_scenarios();
    if (failed_events + later >= max_failed_events) give_up_search_for_harm();
  }

  const LogRedirect to_report(nullptr);
  report_run(failed);
}

void report_smallest_run(const Run& run) {
  // A livelock runs up to the limit on events, and its last few rounds show what repeats.
  constexpr std::uint64_t livelock_events = 2'000;
  if (run.world->violation().property == rest_property)
    report_without_shrinking(run.experiment, *run.world, run.earlier_handlers, livelock_events);

  if (run.world->events() > shrink_event_budget || current_invocation().fatal_handler != 0)
    report_without_shrinking(run.experiment, *run.world, run.earlier_handlers, max_trace_events);
  report_failure(run.experiment, *run.world);
}

void report_final_events(const Run& run) {
  constexpr std::uint64_t traced_events = 60;
  report_without_shrinking(run.experiment, *run.world, run.earlier_handlers, traced_events);
}

}  // namespace

void simulate(const Trial& trial, const std::function<void(sim::World&)>& play) {
  const auto experiment_of = [&](std::uint64_t run) {
    Experiment experiment{.seed = seed_of(run), .options = trial.options, .play = guarded(play)};
    if (report() != nullptr) experiment.options.progress = &report()->progress;
    experiment.options.keep_fingerprint = run == 0;
    return experiment;
  };

  if (!begin_scenario()) return;
  if (const std::string& file = current_invocation().schedule; !file.empty()) {
    check_schedule(experiment_of(0), file);
    return;
  }

  std::optional<Run> worst;  // the first harmful run, or else the first that has failed
  std::uint64_t failed_events = 0;

  for (std::uint64_t i = 0; i < trial.runs && failed_events < max_failed_events; ++i) {
    sim::work_so_far() = {.runs = 1};
    Run run = run_once(experiment_of(i));
    if (report() != nullptr) report()->work += sim::work_so_far();

    const bool is_crash_replay = current_invocation().fatal_handler != 0;
    if (i == 0 && !is_crash_replay) note_fingerprint(run.world->fingerprint());
    if (run.world->failure().empty()) continue;

    failed_events += cost_of(*run.world);
    if (!worst || run.does_harm) worst = std::move(run);
    if (worst->does_harm || !looks_for_harm()) break;
  }

  if (worst) end_scenario(*worst, failed_events, report_smallest_run);
  if (look_ahead == nullptr) keep_passing(experiment_of(0));
}

void simulate_untraced(const sim::WorldOptions& options,
                       const std::function<void(sim::World&)>& play) {
  if (!begin_scenario()) return;
  Experiment experiment{.seed = seed(), .options = options, .play = guarded(play)};
  if (report() != nullptr) experiment.options.progress = &report()->progress;

  const Run run = run_once(experiment);
  if (!run.world->failure().empty()) end_scenario(run, cost_of(*run.world), report_final_events);
}

}  // namespace octet::grading
