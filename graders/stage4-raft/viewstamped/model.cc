#include "graders/harness/world/models.h"
#include "graders/stage4-raft/challenges/log_model.h"
#include "stage4-raft/api/solution.h"

namespace octet::vr::grader {
namespace {

using namespace raft::grader;

const grading::NamedModel changing_views(
    "4k", "three",
    "Three replicas keep a log, and none crashes. Commit a command with only one backup, and let "
    "the other one become the primary.",
    [] {
      model_checker::Model model = three_log_servers(make_viewstamped, status_in<View>);
      model.max_crashes = 0;
      return model;
    });

/// We disable the invariants because a player can crash a majority, which voids 4k's guarantees.
const grading::NamedModel recovering_replicas(
    "4k", "recovery",
    "Three replicas may crash, and no invariant is checked. Let one recover its log from the "
    "others, and then see what happens if two crash at once.",
    [] {
      model_checker::Model model = three_log_servers(make_viewstamped, status_in<View>);
      model.invariants.clear();
      return model;
    });

}  // namespace
}  // namespace octet::vr::grader
