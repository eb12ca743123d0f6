#pragma once

#include <string>

#include "graders/harness/world/sandbox_inputs.h"
#include "graders/stage4-raft/raft_model.h"

namespace octet::raft::grader {

/// Returns five servers with the invariants of replicating_servers(). The first server proposes
/// "a1", "a2" and so on, and the second "b1", so that an entry shows which leader created it.
inline model_checker::Model raft_sandbox() {
  model_checker::Model model = raft_servers(/*size=*/5);
  model.max_duplicates = 1;

  char letter = 'a';
  for (const NodeId id : model.nodes) {
    for (std::uint64_t number = 1; number <= grading::sandbox_inputs; ++number)
      model.inputs.push_back(proposal(id, letter + std::to_string(number)));
    ++letter;
  }

  model.invariant("a majority elects", leader_without_quorum);
  return model.invariant("committed entries stay", committed_without_quorum);
}

}  // namespace octet::raft::grader
