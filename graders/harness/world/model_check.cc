#include "graders/harness/world/model_check.h"

#include "graders/harness/sandbox/report.h"
#include "graders/harness/world/report/report_run.h"
#include "graders/harness/world/setup.h"

namespace octet::grading {

model_checker::Result model_check(const model_checker::Model& model,
                                  const model_checker::Bounds& bounds) {
  begin_setup();
  model_checker::Model watched = model;
  if (report() != nullptr) watched.progress = &report()->progress;
  model_checker::Result result = model_checker::explore(watched, bounds);

  if (!result.ok() && on_counterexample) on_counterexample(model, result);
  if (!result.ok()) report_model_check(watched, result);
  return result;
}

}  // namespace octet::grading
