#include "testing/trial.h"

#include <algorithm>
#include <map>
#include <typeindex>
#include <utility>

#include "runtime/random.h"
#include "runtime/setup_error.h"
#include "runtime/sim/work.h"
#include "runtime/support/builtin_properties.h"
#include "runtime/text/count_of.h"
#include "runtime/trace/text.h"
#include "runtime/type_erasure/mismatch.h"

namespace octet::grading {
namespace {

bool is_repeated(const Trial& trial, std::uint64_t run) {
  constexpr std::uint64_t interval = 16;
  return !trial.options.allows.nondeterminism && run % interval == 0;
}

Violation mistake_of(std::string property, std::string sentence, std::string location = {}) {
  Violation mistake = std::move(sentence);
  mistake.property = std::move(property);
  mistake.location = std::move(location);
  return mistake;
}

/// Traces two more runs, and describes the first event in which they differ, if there is one.
std::string first_difference(const Experiment& experiment) {
  constexpr std::uint64_t max_events = 25'000;
  const trace::Events one = traced(experiment, sim::Plan(), max_events).events;
  const trace::Events other = traced(experiment, sim::Plan(), max_events).events;
  const auto [ours, theirs] = std::ranges::mismatch(one, other);
  if (ours == one.end() || theirs == other.end()) return {};

  const std::string text = trace::with_actor(*ours);
  if (text != trace::with_actor(*theirs))
    return ": " + text + " in one, but " + trace::with_actor(*theirs) + " in the other";
  return ", beginning where " + text;
}

Violation check_repetition(const FinishedRun& first) {
  const FinishedRun second = run_once(first.experiment);
  if (second.world->fingerprint() == first.world->fingerprint()) return {};

  return mistake_of(determinism_property, "two runs with the same seed differ" +
                                              first_difference(first.experiment) + ". " +
                                              nondeterminism_advice);
}

Violation check_coverage(const TrialResult& result) {
  if (result.runs == 0) return mistake_of(setup_property, "the trial has no runs");

  for (const auto& [name, situation] : result.coverage.situations()) {
    if (situation.hits > 0) continue;
    return mistake_of(setup_property,
                      "no run reaches \"" + name + "\", out of " + count_of(result.runs, "run"),
                      situation.location);
  }
  return {};
}

void add_goals(const sim::World& world, Coverage& coverage) {
  for (const sim::World::Goal& goal : world.goals()) {
    coverage.expect(goal.name, location_of(goal.site));
    if (goal.is_reached) coverage.hit(goal.name);
  }
}

/// Remembers which types of messages and timers any node has handled in any run.
class HandledTypes {
 public:
  void add(const sim::World& world) {
    for (const auto& [list, type, is_handled] : world.event_types()) {
      Entry& entry = types_.try_emplace({list, *type}, type).first->second;
      entry.is_handled = entry.is_handled || is_handled;
    }
  }

  std::vector<std::string> unhandled() const {
    std::vector<std::string> names;
    for (const auto& [key, entry] : types_) {
      if (!entry.is_handled)
        names.push_back((key.first == List::message ? "message " : "timer ") +
                        name_of(*entry.type));
    }
    std::ranges::sort(names);
    return names;
  }

 private:
  struct Entry {
    const std::type_info* type;
    bool is_handled = false;
  };
  std::map<std::pair<List, std::type_index>, Entry> types_;
};

}  // namespace

bool FinishedRun::is_livelock() const {
  return violation().property == rest_property;
}

Experiment experiment_of(const Trial& trial, const Scenario& play, const TrialControl& control,
                         std::uint64_t run) {
  Experiment experiment{.seed = run == 0 ? control.seed : mix(mix(control.seed) ^ run),
                        .options = trial.options,
                        .play = contained(play)};

  sim::WorldOptions& options = experiment.options;
  options.max_events = options.max_events.value_or(default_max_events);
  options.progress = control.progress;
  options.keep_fingerprint = run == 0 || is_repeated(trial, run);
  return experiment;
}

FinishedRun run_once(const Experiment& experiment) {
  const sim::Progress* const progress = experiment.options.progress;
  FinishedRun run{.experiment = experiment,
                  .world = std::make_unique<sim::World>(experiment.seed, experiment.options),
                  .earlier_handlers = progress != nullptr ? progress->handlers : 0};
  experiment.play(*run.world);
  return run;
}

TrialResult run_trial(const Trial& trial, const Scenario& play, const TrialControl& control) {
  TrialResult result;
  HandledTypes handled;

  for (std::uint64_t i = 0; i < trial.runs && result.failed_events < max_failed_events; ++i) {
    sim::work_so_far() = {.runs = 1};
    FinishedRun run = run_once(experiment_of(trial, play, control, i));
    if (control.after_run) control.after_run(i, *run.world);

    ++result.runs;
    result.events += run.world->events() + sim::work_so_far().requests;
    add_goals(*run.world, result.coverage);
    if (!trial.options.allows.skipped_checks) handled.add(*run.world);

    if (run.world->has_failed()) {
      const bool is_conclusive = !control.is_conclusive || control.is_conclusive(run.violation());
      result.failed_events += run.cost();
      if (!result.failed || is_conclusive) result.failed = std::move(run);
      if (is_conclusive) break;
    } else if (!result.failed && is_repeated(trial, i)) {
      result.mistake = check_repetition(run);
      if (!result.mistake.empty()) return result;
    }
  }

  if (!result.failed) result.mistake = check_coverage(result);
  result.unhandled = handled.unhandled();
  return result;
}

std::string describe_unhandled(const TrialResult& result) {
  std::string text;
  for (const std::string& name : result.unhandled)
    text += (text.empty() ? "never handled: " : ", ") + name;
  return text;
}

}  // namespace octet::grading
