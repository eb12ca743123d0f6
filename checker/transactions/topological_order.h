#pragma once

#include "checker/transactions/graph.h"

namespace octet::checker {

/// A topological order of a graph that gains and loses edges, but no nodes.
class TopologicalOrder {
 public:
  /// Requires that the graph has no cycle. Graph::ranks() explains `preferred`.
  TopologicalOrder(const Graph& graph, std::vector<Graph::Node> preferred)
      : graph_(graph), walk_(graph), ranks_(graph.ranks(std::move(preferred))) {}

  /// By node: its position in the order.
  const std::vector<std::uint32_t>& ranks() const { return ranks_; }

  /// Makes the newest edge point forward, by moving only nodes between its ends (Pearce and Kelly
  /// 2006). Returns the cycle that prevents this, if there is one.
  Graph::Path admit_newest_edge();

  std::uint64_t step_count() const { return walk_.step_count(); }

 private:
  const Graph& graph_;
  Walk walk_;
  std::vector<std::uint32_t> ranks_;
};

}  // namespace octet::checker
