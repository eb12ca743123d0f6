#include "graders/harness/world/model_check.h"
#include "graders/stage4-raft/paxos/model.h"
#include "graders/stage4-raft/paxos/paxos_cluster.h"

/// Explores the message orderings of two proposers and three acceptors.
namespace octet::paxos::grader {
namespace {

GRADED_TEST(Paxos, ModelCheck, 2,
            "no order of messages lets two proposers choose different values" + cite("4i.2")) {
  model_checker::Model model = rival_proposers("x", "y");
  model.fires_timers = false;

  for (const std::string value : {"x", "y"}) {
    model.goal(in_quotes(value) + " is chosen",
               [value](const model_checker::Snapshot& at) { return is_chosen_now(at, value); });
  }

  const model_checker::Result result =
      grading::model_check(model, {.max_states = 300'000, .max_choices = 1});
  for (const model_checker::Result::Goal& goal : result.goals) {
    EXPECT_TRUE(goal.reached) << "no order of events reaches this goal: " << goal.name
                              << ". To get there, the test relies on this rule: the first ballot "
                                 "of a proposer needs no timer"
                              << cite("4i.5") << ". " << result.summary();
  }
}

}  // namespace
}  // namespace octet::paxos::grader
