#include "graders/harness/world/models.h"
#include "graders/stage4-raft/raft_model.h"
#include "graders/stage4-raft/raft_sandbox.h"
#include "graders/stage4-raft/servers.h"

namespace octet::raft::grader {
namespace {

const grading::NamedModel replication_sandbox("4b", "sandbox",
                                              "Five servers replicate a log. What becomes of the "
                                              "commands that a leader accepts while it is cut off?",
                                              raft_sandbox);

const grading::NamedModel three_replicas(
    "4b", "three",
    "Three servers, each with a command to propose. Let a leader append one that no follower "
    "receives, elect another leader, and watch it repair the log.",
    [] {
      const auto ids = servers_of_size(3);
      return replicating_servers(
          {proposal(ids[0], "x"), proposal(ids[1], "z"), proposal(ids[2], "y")});
    });

const grading::NamedModel replicas_of_figure_8(
    "4b", "figure8",
    "Each command is longer than max_bytes, so it is sent on its own. Replicate an entry from an "
    "earlier term on a majority, and see whether the leader commits it.",
    [] {
      const auto ids = servers_of_size(3);
      return replicating_servers(
          {proposal(ids[0], "x=1"), proposal(ids[2], "y=2"), proposal(ids[0], "z=3")},
          with_max_bytes(2));
    });

}  // namespace
}  // namespace octet::raft::grader
