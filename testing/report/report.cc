#include "testing/report/report.h"

#include <algorithm>
#include <utility>

#include "runtime/setup_error.h"
#include "runtime/support/builtin_properties.h"
#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/type_erasure/mismatch.h"
#include "testing/counterexample.h"
#include "testing/report/failed_run.h"
#include "testing/search.h"

namespace octet::grading {
namespace {

TestReport failure(std::string text, const std::string& location, const Caller& caller) {
  return {false, std::move(text), location.empty() ? location_of(caller.site) : location};
}

TestReport failure_without_run(const Violation& violation, const Caller& caller) {
  return failure(printable(violation.text) + "\n" + repeat_line(caller), violation.location,
                 caller);
}

/// Our own properties would add nothing to the sentence that follows.
std::string heading_of(const Violation& violation) {
  const bool is_ours = std::ranges::contains(
      std::initializer_list<std::string_view>{handler_property, rest_property, delivery_property,
                                              expectation_property, scenario_property},
      violation.property);
  return is_ours ? "" : "\"" + violation.property + "\" does not hold: ";
}

TestReport report_failed_run(const FinishedRun& run, bool shrinks_steps, const Caller& caller) {
  if (run.violation().property == setup_property)
    return failure_without_run(run.violation(), caller);

  const auto& invariant = run.world->failed_invariant();
  const bool is_invariant = invariant && run.violation().location.empty();
  const std::string location = is_invariant ? location_of(*invariant) : run.violation().location;

  Counterexample shown = shrink(run, {.shrinks_steps = shrinks_steps});
  std::string text = heading_of(run.violation()) + shown.text + shown.details;
  if (!shown.is_repeatable) {
    text += std::string("\nAnother run with the same seed was different. ") + nondeterminism_advice;
  }

  text = printable(text) + "\n";
  if (shown.trace) text += describe_failed_run(std::move(*shown.trace), caller);
  return failure(text + repeat_line(caller), location, caller);
}

TestReport report_result(const TrialResult& result, const std::string& more_totals,
                         const Caller& caller) {
  if (!result.mistake.empty()) return failure_without_run(result.mistake, caller);

  std::string text =
      count_of(result.runs, "run") + ", " + count_of(result.events, "event") + more_totals + "\n";
  for (const auto& [name, situation] : result.coverage.situations())
    text += "reached in " + count_of(situation.hits, "run") + ": " + name + "\n";
  if (const std::string unhandled = describe_unhandled(result); !unhandled.empty())
    text += unhandled + "\n";
  return {true, text};
}

std::string location_in(const model_checker::Model& model, const Violation& violation) {
  const auto invariant =
      std::ranges::find(model.invariants, violation.property, &model_checker::Model::Check::name);
  if (invariant == model.invariants.end() || invariant->site.line() == 0) return {};
  return location_of(invariant->site);
}

std::string describe_inputs(const model_checker::Model& model) {
  std::string text;
  for (const auto& [id, input] : model.inputs) {
    const Shown shown = model.make(id)->show(List::input, input);
    text += (text.empty() ? "inputs: " : ", ") + printable(shown.name + shown.json) + " at node " +
            std::to_string(id.value);
  }
  return text.empty() ? "" : text + "\n";
}

}  // namespace

TestReport report_trial(const Trial& trial, const Scenario& play, const Caller& caller) try {
  const TrialResult result = run_trial(trial, caller.guard(play), {.seed = caller.seed});
  if (result.failed) return report_failed_run(*result.failed, /*shrinks_steps=*/true, caller);
  return report_result(result, "", caller);
} catch (const SetupError& error) {
  return failure_without_run(error.violation(), caller);
}

TestReport report_simulation(const SystemDescription& system, const SimulationOptions& options,
                             const Caller& caller) try {
  Trial trial{options.world, options.runs};
  trial.options.keep_outputs = true;  // for Moment::outputs()

  SimulationState state;
  std::uint64_t results = 0;
  const auto count_results = [&](std::uint64_t, const sim::World&) { results += state.results; };
  const Scenario play = scenario_of(system, options, state);

  const TrialResult result =
      run_trial(trial, caller.guard(play), {.seed = caller.seed, .after_run = count_results});
  if (!result.failed) {
    return report_result(
        result, system.clients.empty() ? "" : ", " + count_of(results, "successful call"), caller);
  }

  state.checks_early = true;
  const FinishedRun again = run_once(result.failed->experiment);
  return report_failed_run(again.world->has_failed() ? again : *result.failed,
                           options.shrinks_steps, caller);
} catch (const SetupError& error) {
  return failure_without_run(error.violation(), caller);
}

TestReport report_search(const model_checker::Model& model, const model_checker::Bounds& bounds,
                         const Caller& caller, model_checker::Result& result) try {
  result = search(model, bounds, caller.site);
  if (result.ok()) {
    const std::string cut_off = describe_cut_off(result);
    return {true, (cut_off.empty() ? result.summary() : cut_off) + "\n"};
  }

  std::string text = printable(result.violation.text) + "\n";
  if (std::optional<trace::Trace> trace = counterexample_of(model, result))
    text += describe_failed_run(std::move(*trace), caller);
  return failure(text + repeat_line(caller), location_in(model, result.violation), caller);
} catch (const SetupError& error) {
  result = {.end = model_checker::Result::End::violation, .violation = error.violation()};
  for (const auto& goal : model.goals) result.goals.push_back({goal.name});
  return failure_without_run(error.violation(), caller);
}

TestReport report_exploration(const SystemDescription& system, const SearchOptions& options,
                              const Caller& caller) {
  const model_checker::Model model = model_of(system, options, caller.seed);
  model_checker::Result result;
  TestReport report = report_search(model, bounds_of(options), caller, result);
  if (const Violation doubt = take_doubt(result); !doubt.empty())
    return failure_without_run(doubt, caller);
  if (!report.has_passed) return report;

  report.text += describe_inputs(model);
  for (const SystemDescription::Condition& outcome : system.outcomes)
    report.text += "only simulate() checks: " + outcome.name + "\n";
  return report;
}

}  // namespace octet::grading
