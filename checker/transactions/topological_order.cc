#include "checker/transactions/topological_order.h"

#include <algorithm>

namespace octet::checker {

Graph::Path TopologicalOrder::admit_newest_edge() {
  const Graph::Edge edge = graph_.edges().back();
  if (ranks_[edge.from] < ranks_[edge.to]) return {};

  // The edge points backward, so only the nodes ranked between its endpoints can be affected.
  const Walk::Filter is_between = [&](Graph::Node node, std::uint32_t) {
    return ranks_[edge.to] <= ranks_[node] && ranks_[node] <= ranks_[edge.from];
  };
  std::vector<Graph::Node> later = walk_.from(edge.to, Walk::Direction::forward, is_between);
  if (walk_.has_reached(edge.from)) {
    Graph::Path cycle = walk_.path_to(edge.from);
    cycle.push_back(graph_.edge_count() - 1);
    return cycle;
  }

  // Nodes that lead to the edge go before those that follow from it, each group in its old order.
  std::vector<Graph::Node> moved = walk_.from(edge.from, Walk::Direction::backward, is_between);
  const auto rank = [&](Graph::Node node) { return ranks_[node]; };
  std::ranges::sort(moved, {}, rank);
  std::ranges::sort(later, {}, rank);
  moved.insert(moved.end(), later.begin(), later.end());

  // The moved nodes share the same positions as before.
  std::vector<std::uint32_t> positions(moved.size());
  std::ranges::transform(moved, positions.begin(), rank);
  std::ranges::sort(positions);
  for (std::size_t i = 0; i < moved.size(); ++i) ranks_[moved[i]] = positions[i];
  return {};
}

}  // namespace octet::checker
