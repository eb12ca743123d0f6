#pragma once

#include <cstdint>
#include <map>
#include <unordered_map>

#include "graders/stage4-raft/watched_node.h"
#include "stage4-raft/api/log.h"

namespace octet::raft::grader {

/// What each node can know about the terms that the others have joined. It reads no message: a
/// message tells whatever its sender could know. So a node that acts on a majority which it cannot
/// know of has counted wrongly, even if that does no harm in this run.
class CausalityTracker {
 public:
  /// Call both for each step of each node. `joined` is the node's own term after the step. Messages
  /// that the step sends before it persists anything tell its earlier term.
  void receive(const AnyStep& step);
  void send(const AnyStep& step, consensus::Term joined);

  /// How many nodes have joined this term or a later one, as far as `id` can know.
  std::size_t have_joined(NodeId id, consensus::Term term) const;

 private:
  using Terms = std::map<NodeId, consensus::Term>;

  std::map<NodeId, Terms> nodes_;
  std::unordered_map<std::uint64_t, Terms> messages_;  // by key_of()
};

}  // namespace octet::raft::grader
