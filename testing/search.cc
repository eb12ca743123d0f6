#include "testing/search.h"

#include <exception>
#include <memory>
#include <utility>

#include "runtime/model_checker/trace_of.h"
#include "runtime/setup_error.h"
#include "runtime/support/builtin_properties.h"
#include "runtime/text/count_of.h"

namespace octet::grading {
namespace {

using model_checker::Doubts;
using End = model_checker::Result::End;

Violation doubt(std::string sentence, const std::source_location& site) {
  return SetupError(sentence, site).violation();
}

Violation first_of(const Doubts& doubts) {
  const bool is_about_goal = doubts.cut_off.empty() && !doubts.unreached_goals.empty();
  return is_about_goal ? doubts.unreached_goals.begin()->second : doubts.cut_off;
}

void report_and_delete(const Doubts* doubts) {
  const std::unique_ptr<const Doubts> owner(doubts);
  const Violation first = first_of(*doubts);
  if (!first.empty() && std::uncaught_exceptions() == 0 && report_overlooked_failure != nullptr)
    report_overlooked_failure(first);
}

}  // namespace

model_checker::Result search(const model_checker::Model& model, const model_checker::Bounds& bounds,
                             const std::source_location& site) {
  model_checker::Result result = model_checker::explore(model, bounds);
  if (!result.ok() || model.allows.skipped_checks) return result;

  result.doubts = {new Doubts, &report_and_delete};
  const bool has_chosen_depth = bounds.max_depth != model_checker::Bounds().max_depth;
  const bool is_intended =
      bounds.may_be_cut_off || (result.end == End::max_depth && has_chosen_depth);
  if (const std::string cut_off = describe_cut_off(result); !cut_off.empty() && !is_intended) {
    result.doubts->cut_off = doubt(
        cut_off + ". Make the model smaller, raise the limit, or set .may_be_cut_off = true", site);
  }

  for (std::size_t i = 0; i < result.goals.size(); ++i) {
    const auto& goal = result.goals[i];
    if (goal.reached) continue;
    result.doubts->unreached_goals[goal.name] =
        doubt("no state reaches \"" + goal.name + "\", out of " + count_of(result.states, "state"),
              model.goals[i].site);
  }
  return result;
}

Violation take_doubt(const model_checker::Result& result) {
  return result.doubts ? first_of(std::exchange(*result.doubts, {})) : Violation();
}

std::string describe_cut_off(const model_checker::Result& result) {
  const std::string progress =
      " after " + count_of(result.states, "state") + ", at depth " + std::to_string(result.depth);
  switch (result.end) {
    case End::max_states:
      return "max_states has cut off the search" + progress;
    case End::max_depth:
      return "max_depth has cut off the search" + progress;
    case End::max_choices:
      return "max_choices has kept the search from trying every result of ctx.choose()";
    default:
      return {};
  }
}

std::optional<trace::Trace> counterexample_of(const model_checker::Model& model,
                                              const model_checker::Result& result) {
  if (result.trace.empty() || result.violation.property == determinism_property)
    return std::nullopt;
  return model_checker::trace_of(model, result);
}

}  // namespace octet::grading
