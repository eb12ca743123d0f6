#include "graders/stage3-partitioning/verdicts/verdicts.h"

#include "graders/harness/graded_test.h"
#include "graders/harness/world/model_check.h"

namespace octet::partitioning::grader {

void check_model(const model_checker::Model& model, std::uint64_t max_states,
                 const Citation& rule) {
  const model_checker::Result result = grading::model_check(model, {.max_states = max_states});
  for (const model_checker::Result::Goal& goal : result.goals) {
    EXPECT_TRUE(goal.reached || !result.is_complete())
        << "this state must be reachable, but no order of events leads to it: " << goal.name << rule
        << ". " << result.summary();
  }
}

}  // namespace octet::partitioning::grader
