#include "graders/harness/world/simulate.h"

#include <algorithm>
#include <string>
#include <utility>

#include "graders/harness/further_seeds.h"
#include "graders/harness/sandbox/memory/block_cache.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/world/guard.h"
#include "graders/harness/world/report_run.h"
#include "graders/harness/world/saved_schedule.h"
#include "runtime/random.h"
#include "runtime/sim/work.h"
#include "testing/googletest/redirect.h"

namespace octet::grading {
namespace {

/// Whether the violation is a crash or breaks a safety rule.
bool is_harmful(const Violation& violation) {
  return does_harm(current_invocation().rules.kind_of(violation));
}

void report_run_totals(std::uint64_t run, const sim::World& world) {
  if (report() == nullptr) return;
  report()->work += sim::work_so_far();

  const bool is_crash_replay = current_invocation().fatal_handler != 0;
  if (run == 0 && !is_crash_replay)
    report()->fingerprint = mix(report()->fingerprint ^ world.fingerprint());
}

/// A graded test that sets options of its own decides whether it needs a limit on events.
sim::WorldOptions for_running_test(sim::WorldOptions options) {
  if (is_students_test()) return options;

  options.max_events = options.max_events.value_or(UINT64_MAX);
  return lenient(options);
}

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
void end_scenario(const FinishedRun& failed, std::uint64_t failed_events,
                  void (*report_run)(const FinishedRun& failed)) {
  const bool has_harm = is_harmful(failed.violation());
  if (look_ahead != nullptr) {
    look_ahead->failed_events += failed_events;
    look_ahead->has_found_harm = has_harm;
    if (!has_harm) return;
  }
  if (!has_harm && looks_for_harm()) {
    // Later scenarios get a budget of their own, unless this one has ended in a livelock.
    const std::uint64_t later = failed.is_livelock() ? 0 : report_harm_in_later_scenarios();
    if (failed_events + later >= max_failed_events) give_up_search_for_harm();
  }

  const LogRedirect to_report(add_step_to_report);
  report_run(failed);
}

void report_final_events(const FinishedRun& run) {
  constexpr std::uint64_t traced_events = 60;
  report_without_shrinking(run.experiment, *run.world, run.earlier_handlers, traced_events);
}

}  // namespace

void simulate(const Trial& trial, const Scenario& play, std::source_location site) {
  if (!begin_scenario()) return;
  cache_small_blocks();

  const Trial adapted{for_running_test(trial.options), trial.runs};
  const Scenario scenario = with_expectations(play);
  // We read the seed directly, because calling seed() would mark the test as randomized.
  const TrialControl control{.seed = current_invocation().seed,
                             .progress = report() != nullptr ? &report()->progress : nullptr,
                             .is_conclusive = looks_for_harm() ? is_harmful : nullptr,
                             .after_run = report_run_totals};

  if (const std::string& file = current_invocation().schedule; !file.empty()) {
    check_schedule(experiment_of(adapted, scenario, control, 0), file);
    return;
  }

  const TrialResult result = run_trial(adapted, scenario, control);
  if (result.failed) end_scenario(*result.failed, result.failed_events, report_failure);
  if (look_ahead != nullptr) return;

  if (!result.mistake.empty()) fail(result.mistake, site);
  remark(describe_unhandled(result));
  keep_passing(experiment_of(adapted, scenario, control, 0));
}

void simulate_untraced(const sim::WorldOptions& options, const Scenario& play) {
  if (!begin_scenario()) return;
  Experiment experiment{
      .seed = seed(), .options = for_running_test(options), .play = guarded(play)};
  if (report() != nullptr) experiment.options.progress = &report()->progress;

  const FinishedRun run = run_once(experiment);
  if (run.world->has_failed()) end_scenario(run, run.cost(), report_final_events);
}

}  // namespace octet::grading
