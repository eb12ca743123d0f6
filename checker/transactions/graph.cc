#include "checker/transactions/graph.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace octet::checker {

Graph::Node Graph::add_nodes(std::size_t count) {
  const Node first = node_count();
  out_.resize(first + count);
  in_.resize(first + count);
  return first;
}

void Graph::add(Edge edge) {
  out_[edge.from].push_back(edge_count());
  in_[edge.to].push_back(edge_count());
  edges_.push_back(edge);
}

void Graph::remove(std::uint32_t edge) {
  std::erase(out_[edges_[edge].from], edge);
  std::erase(in_[edges_[edge].to], edge);
}

std::vector<std::uint32_t> Graph::ranks(std::vector<Node> preferred) const {
  std::vector<std::uint32_t> ranks(node_count());
  std::uint32_t rank = 0;
  for (const Node node : postorder(std::move(preferred))) ranks[node] = rank++;
  return ranks;
}

bool Graph::has_cycle() const {
  const std::vector<std::uint32_t> rank = ranks();
  const auto leads_back = [&](std::uint32_t edge) {
    return rank[edges_[edge].from] >= rank[edges_[edge].to];
  };
  return std::ranges::any_of(out_ | std::views::join, leads_back);
}

Graph::Path Graph::shortest_cycle() const {
  constexpr std::uint64_t max_steps = 10'000'000;
  const std::vector<Node> component = components();
  Walk walk(*this);
  Path best;
  std::uint32_t length = UINT32_MAX;

  for (Node start = 0; start < node_count(); ++start) {
    // Earlier iterations have already covered the cycles through lower-numbered nodes.
    walk.from(start, Walk::Direction::forward, [&](Node node, std::uint32_t distance) {
      return node > start && component[node] == component[start] && distance < length;
    });

    for (const std::uint32_t last : in_[start]) {
      const Edge& edge = edges_[last];
      if (!walk.has_reached(edge.from) || walk.distance(edge.from) + edge.length >= length) {
        continue;
      }
      length = walk.distance(edge.from) + edge.length;
      best = walk.path_to(edge.from);
      best.push_back(last);
    }

    const bool is_minimal = length <= 2;  // it takes two transactions to form a cycle
    if (!best.empty() && (is_minimal || walk.step_count() > max_steps)) break;
  }
  return best;
}

/// Runs a depth-first search on the reversed graph, starting from `roots` and then from the
/// remaining nodes.
std::vector<Graph::Node> Graph::postorder(std::vector<Node> roots) const {
  for (Node node = 0; node < node_count(); ++node) roots.push_back(node);
  std::vector<Node> order;
  std::vector<bool> is_visited(node_count());
  std::vector<std::pair<Node, std::size_t>> stack;  // (node, incoming edges visited)

  const auto visit = [&](Node node) {
    if (!is_visited[node]) stack.emplace_back(node, 0);
    is_visited[node] = true;
  };

  for (const Node root : roots) {
    for (visit(root); !stack.empty();) {
      auto& [node, done] = stack.back();
      if (done < in_[node].size()) {
        visit(edges_[in_[node][done++]].from);
      } else {
        order.push_back(node);
        stack.pop_back();
      }
    }
  }
  return order;
}

/// Maps each node to a representative of its strongly connected component (Kosaraju; Sharir 1981).
std::vector<Graph::Node> Graph::components() const {
  constexpr Node none = UINT32_MAX;
  std::vector<Node> component(node_count(), none);
  const Walk::Filter is_new = [&](Node node, std::uint32_t) { return component[node] == none; };
  const std::vector<Node> order = postorder({});
  Walk walk(*this);

  for (const Node root : order | std::views::reverse) {
    if (component[root] != none) continue;
    for (const Node node : walk.from(root, Walk::Direction::forward, is_new)) {
      component[node] = root;
    }
  }
  return component;
}

const std::vector<Graph::Node>& Walk::from(Graph::Node start, Direction direction,
                                           const Filter& accepts) {
  const bool is_forward = direction == Direction::forward;
  for (const Graph::Node node : reached_) marks_[node] = {};
  reached_ = {start};
  marks_[start].distance = 0;

  for (waiting_.push_back(start); !waiting_.empty();) {
    const Graph::Node node = waiting_.front();
    waiting_.pop_front();
    for (const std::uint32_t index : is_forward ? graph_.out(node) : graph_.in(node)) {
      ++step_count_;
      const Graph::Edge& edge = graph_.edges()[index];
      const Graph::Node next = is_forward ? edge.to : edge.from;
      const std::uint32_t length = distance(node) + edge.length;
      if (length >= distance(next) || !accepts(next, length)) continue;

      if (!has_reached(next)) reached_.push_back(next);
      marks_[next] = {.distance = length, .edge = index};

      // Edges of length 0 jump the queue, which keeps it sorted by distance.
      if (edge.length == 0) {
        waiting_.push_front(next);
      } else {
        waiting_.push_back(next);
      }
    }
  }
  return reached_;
}

Graph::Path Walk::path_to(Graph::Node node) const {
  Graph::Path path;
  for (; node != reached_.front(); node = graph_.edges()[path.back()].from) {
    path.push_back(marks_[node].edge);
  }
  std::ranges::reverse(path);
  return path;
}

}  // namespace octet::checker
