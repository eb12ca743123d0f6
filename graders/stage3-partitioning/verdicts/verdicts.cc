#include "graders/stage3-partitioning/verdicts/verdicts.h"

#include <stdexcept>

#include "checker/linearizability/explain/report.h"
#include "checker/linearizability/linearizability.h"
#include "graders/dsl/graded_test.h"
#include "graders/dsl/world/search.h"

namespace octet::partitioning::trial {

std::string why_not_linearizable(const std::string& key, const checker::Operations& operations) {
  const checker::Linearizability found = checker::check_linearizability(operations);
  if (found.verdict == checker::Linearizability::Verdict::yes) return "";
  if (found.verdict == checker::Linearizability::Verdict::undecided) {
    throw std::logic_error("a history of this test is too long for the checker");
  }
  checker::History history;
  history.places = "request";
  history.objects[key] = operations;
  const checker::Violation whole = checker::first_violation(operations, found);
  return checker::sentence_of(whole, history, key) + ".\n" +
         checker::events_of(checker::shrink(whole), whole, history);
}

void search_to_all_goals(const search::Model& model, std::uint64_t max_states) {
  const search::Result result = grading::search(model, {.max_states = max_states});
  for (const search::Result::Goal& goal : result.goals) {
    EXPECT_TRUE(goal.reached || !result.is_complete())
        << "this must be possible, but no order of events leads to it: " << goal.name << ". "
        << result.summary();
  }
}

}  // namespace octet::partitioning::trial
