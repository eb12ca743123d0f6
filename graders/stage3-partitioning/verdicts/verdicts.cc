#include "graders/stage3-partitioning/verdicts/verdicts.h"

#include "graders/dsl/graded_test.h"
#include "graders/dsl/world/search.h"

namespace octet::partitioning::trial {

void check_to_all_goals(const search::Model& model, std::uint64_t max_states) {
  const search::Result result = grading::search(model, {.max_states = max_states});
  for (const search::Result::Goal& goal : result.goals) {
    EXPECT_TRUE(goal.reached || !result.is_complete())
        << "this must be possible, but no order of events leads to it: " << goal.name << ". "
        << result.summary();
  }
}

}  // namespace octet::partitioning::trial
