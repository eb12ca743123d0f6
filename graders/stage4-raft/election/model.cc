#include "graders/harness/world/models.h"
#include "graders/stage4-raft/raft_model.h"

namespace octet::raft::grader {
namespace {

model_checker::Model electing_servers(std::size_t size) {
  model_checker::Model model = raft_servers(size);
  model.max_duplicates = 1;
  return model.invariant("a majority elects", leader_without_quorum);
}

const grading::NamedModel five_electors(
    "4a", "five",
    "Five servers elect a leader. How does a leader that was cut off find out that it has been "
    "replaced? Afterward, stop the clock and try to make one vote count twice by duplicating it.",
    [] { return electing_servers(5); });

const grading::NamedModel three_electors(
    "4a", "three",
    "Stop the clock and fire all three election timers to cause a split vote. Then start another "
    "election, and deliver a message from the previous one.",
    [] { return electing_servers(3); });

}  // namespace
}  // namespace octet::raft::grader
