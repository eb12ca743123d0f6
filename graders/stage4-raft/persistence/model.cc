#include "graders/harness/world/models.h"
#include "graders/stage4-raft/raft_model.h"
#include "graders/stage4-raft/raft_sandbox.h"
#include "graders/stage4-raft/servers.h"

namespace octet::raft::grader {
namespace {

const grading::NamedModel persistence_sandbox(
    "4c", "sandbox",
    "Five servers replicate a log. What do they remember if all of them crash at once?", [] {
      model_checker::Model model = raft_sandbox();
      model.max_crashes = 1;
      return model;
    });

const grading::NamedModel crashing_voters(
    "4c", "votes", "Three servers elect a leader, and may crash. See what each one remembers.", [] {
      model_checker::Model model = raft_servers(/*size=*/3);
      model.max_crashes = 1;
      return model;
    });

const grading::NamedModel crashing_replicas(
    "4c", "logs",
    "Three servers replicate commands, and may crash. Crash a follower in the middle of an "
    "AppendEntries, or all servers after a commit.",
    [] {
      const auto ids = servers_of_size(3);
      model_checker::Model model = replicating_servers(
          {proposal(ids[0], "x"), proposal(ids[1], "z"), proposal(ids[2], "y")});
      model.max_crashes = 1;
      return model;
    });

}  // namespace
}  // namespace octet::raft::grader
