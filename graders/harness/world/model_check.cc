#include "graders/harness/world/model_check.h"

#include "graders/harness/sandbox/memory/block_cache.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/world/guard.h"
#include "graders/harness/world/report_run.h"
#include "graders/harness/world/setup.h"
#include "testing/search.h"

namespace octet::grading {

model_checker::Result model_check(const model_checker::Model& model,
                                  const model_checker::Bounds& bounds, std::source_location site) {
  cache_small_blocks();
  begin_setup();

  model_checker::Model watched = model;
  if (report() != nullptr) watched.progress = &report()->progress;
  if (!is_students_test()) watched.allows = sim::Leniency::everything();
  model_checker::Result result = search(watched, bounds, site);

  if (!result.ok() && on_counterexample) on_counterexample(watched, result);
  if (!result.ok()) report_model_check(watched, result);
  remark(describe_cut_off(result));
  return result;
}

}  // namespace octet::grading
