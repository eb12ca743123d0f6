#include "graders/harness/graded_test.h"
#include "graders/harness/world/model_check.h"
#include "graders/stage2-clocks-rpc/ordering/model.h"

namespace octet::mutual_exclusion::grader {
namespace {

void check_exhaustively(const model_checker::Model& model) {
  const model_checker::Result result = grading::model_check(model, {.max_states = 20'000});
  for (const auto& goal : result.goals) {
    EXPECT_TRUE(goal.reached)
        << "every request must be granted, but no order of events leads to this: " << goal.name
        << cite("2d.7");
  }
}

GRADED_TEST(MutualExclusion, ModelCheck, 1,
            "one process at a time is inside, and none waits forever, in every order of events" +
                cite("2d.5", "2d.7")) {
  check_exhaustively(lock_model({7, 4}, /*times=*/2));
  check_exhaustively(lock_model({4, 9}, /*times=*/2));
  check_exhaustively(lock_model({30, 4, 9}, /*times=*/1));
}

}  // namespace
}  // namespace octet::mutual_exclusion::grader
