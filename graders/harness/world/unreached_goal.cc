#include "graders/harness/world/unreached_goal.h"

#include <algorithm>
#include <utility>

#include "graders/harness/world/model_check.h"
#include "graders/harness/world/report_run.h"

namespace octet::grading {
namespace {

using model_checker::Event;
using model_checker::Model;
using model_checker::Snapshot;

/// One round of messages takes only a few steps, so a search that needs more states won't find one.
constexpr std::uint64_t max_attempt_states = 20'000;

/// Returns the model with only as many faults as its prefix needs, and without any checks.
Model without_further_faults(Model model) {
  const auto count = [&](bool (*is_fault)(const Event&)) {
    return static_cast<std::uint32_t>(std::ranges::count_if(model.prefix, is_fault));
  };
  model.max_losses = count([](const Event& event) { return event.kind == Event::Kind::lose; });
  model.max_duplicates = count([](const Event& event) { return event.is_duplicated; });
  model.max_crashes = count([](const Event& event) {
    return event.kind == Event::Kind::crash || event.crash_after.has_value();
  });

  model.invariants.clear();
  model.prunes.clear();
  return model;
}

/// Continues `run` by as few steps as possible until `is_met` holds, or leaves it as it is.
void extend(Model model, bool (*is_met)(const Snapshot&), model_checker::Result& run) {
  if (!run.trace.empty()) model.prefix = run.trace;
  model.goals = {{"the attempt goes on", is_met}};

  model_checker::Result longer =
      model_check(model, {.max_states = max_attempt_states, .until_goals = true});
  if (longer.end == model_checker::Result::End::goals) run = std::move(longer);
}

}  // namespace

void report_unreached_goal(const Model& model, Violation violation) {
  Model calm = without_further_faults(model);
  calm.allows = sim::Leniency::everything();

  model_checker::Result attempt;
  extend(calm, [](const Snapshot&) { return true; }, attempt);
  extend(calm, [](const Snapshot& at) { return !at.messages().empty(); }, attempt);
  extend(calm, [](const Snapshot& at) { return at.messages().empty(); }, attempt);

  attempt.violation = std::move(violation);
  attempt.violation.is_timeout = true;

  Model whole = model;
  whole.allows = calm.allows;
  if (on_counterexample) on_counterexample(whole, attempt);
  report_model_check(whole, attempt);
}

}  // namespace octet::grading
