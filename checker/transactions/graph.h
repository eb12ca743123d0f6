#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <vector>

namespace octet::checker {

/// A directed graph. Nodes and edges are numbered from 0.
class Graph {
 public:
  using Node = std::uint32_t;
  using Path = std::vector<std::uint32_t>;  // edges
  struct Edge {
    Node from = 0;
    Node to = 0;
    std::uint32_t length = 1;  // 0 or 1
  };

  Node add_nodes(std::size_t count);  // returns the first
  void add(Edge edge);
  void remove(std::uint32_t edge);  // edges() keeps it, so that no number changes

  Node node_count() const { return static_cast<Node>(out_.size()); }
  std::uint32_t edge_count() const { return static_cast<std::uint32_t>(edges_.size()); }
  const std::vector<Edge>& edges() const { return edges_; }
  const Path& out(Node node) const { return out_[node]; }
  const Path& in(Node node) const { return in_[node]; }

  /// The position of each node in a topological order, if the graph has no cycle. The `preferred`
  /// nodes keep their order where they can, and every other node comes as late as it can.
  std::vector<std::uint32_t> ranks(std::vector<Node> preferred = {}) const;

  bool has_cycle() const;

  /// Requires has_cycle(). In a huge tangle of cycles, this is the shortest one that a limited
  /// search finds.
  Path shortest_cycle() const;

 private:
  std::vector<Node> postorder(std::vector<Node> roots) const;
  std::vector<Node> components() const;

  std::vector<Edge> edges_;
  std::vector<Path> out_;
  std::vector<Path> in_;
};

/// Breadth-first searches in a graph. Each takes time only for the nodes that it reaches.
class Walk {
 public:
  enum class Direction : std::uint8_t { forward, backward };
  using Filter = std::function<bool(Graph::Node, std::uint32_t distance)>;

  explicit Walk(const Graph& graph) : graph_(graph), marks_(graph.node_count()) {}

  /// The nodes that `start` reaches through nodes that the filter accepts.
  const std::vector<Graph::Node>& from(Graph::Node start, Direction direction,
                                       const Filter& accepts);

  bool has_reached(Graph::Node node) const { return marks_[node].distance != unreached; }
  std::uint32_t distance(Graph::Node node) const { return marks_[node].distance; }

  /// A shortest path to a node that the last walk, a forward one, has reached.
  Graph::Path path_to(Graph::Node node) const;

  /// The number of edges that all walks have looked at.
  std::uint64_t step_count() const { return step_count_; }

 private:
  static constexpr std::uint32_t unreached = UINT32_MAX;
  struct Mark {
    std::uint32_t distance = unreached;
    std::uint32_t edge = 0;  // by which the walk came
  };

  const Graph& graph_;
  std::vector<Mark> marks_;
  std::vector<Graph::Node> reached_;
  std::deque<Graph::Node> waiting_;
  std::uint64_t step_count_ = 0;
};

}  // namespace octet::checker
