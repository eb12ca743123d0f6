#include "checker/linearizability/models/value_trie.h"

#include <algorithm>

namespace octet::checker {
namespace {

// Positions pack a node together with an offset along its incoming edge.
constexpr ValueTrie::Position position_of(std::uint32_t node, std::size_t edge_offset) {
  return ValueTrie::Position{node} << 32 | edge_offset;
}
constexpr std::uint32_t node_of(ValueTrie::Position position) {
  return static_cast<std::uint32_t>(position >> 32);
}
constexpr std::size_t edge_offset(ValueTrie::Position position) {
  return position & 0xffffffffU;
}

std::size_t common_length(std::string_view one, std::string_view other) {
  return static_cast<std::size_t>(std::ranges::mismatch(one, other).in1 - one.begin());
}

}  // namespace

std::uint32_t ValueTrie::child(std::uint32_t node, char first) const {
  for (const auto& [key, below] : nodes_[node].children) {
    if (key == first) return below;
  }
  return 0;  // not found (the root is never a child)
}

std::uint32_t ValueTrie::add_leaf(std::uint32_t node, std::string_view edge) {
  const auto below = static_cast<std::uint32_t>(nodes_.size());
  nodes_[node].children.emplace_back(edge.front(), below);
  nodes_.push_back({.edge = edge, .parent = node});
  return below;
}

/// Splits the incoming edge of `node` at offset `at` and returns the new intermediate node.
std::uint32_t ValueTrie::split(std::uint32_t node, std::size_t at) {
  const auto middle = static_cast<std::uint32_t>(nodes_.size());
  Node upper = nodes_[node];
  upper.edge = upper.edge.substr(0, at);
  upper.children = {{nodes_[node].edge[at], node}};

  for (auto& [first, below] : nodes_[upper.parent].children) {
    if (below == node) below = middle;
  }

  nodes_[node].edge = nodes_[node].edge.substr(at);
  nodes_[node].parent = middle;
  nodes_.push_back(std::move(upper));
  return middle;
}

void ValueTrie::add(std::string_view value, std::size_t returned, bool is_observed) {
  std::uint32_t node = 0;
  const auto pass = [&] {
    nodes_[node].last_returned = std::max(nodes_[node].last_returned, returned);
    nodes_[node].is_observed |= is_observed;
  };

  pass();
  while (!value.empty()) {
    std::uint32_t next = child(node, value.front());
    if (next == 0) next = add_leaf(node, value);
    const std::size_t common = common_length(nodes_[next].edge, value);
    node = common < nodes_[next].edge.size() ? split(next, common) : next;
    value.remove_prefix(common);
    pass();
  }
}

ValueTrie::Position ValueTrie::walk(Position from, std::string_view text) const {
  if (from == unseen) return unseen;

  std::uint32_t node = node_of(from);
  std::size_t done = edge_offset(from);
  while (!text.empty()) {
    if (done == nodes_[node].edge.size()) {
      node = child(node, text.front());
      if (node == 0) return unseen;
      done = 0;
    }

    const std::string_view rest = nodes_[node].edge.substr(done);
    const std::size_t common = std::min(rest.size(), text.size());
    if (rest.substr(0, common) != text.substr(0, common)) return unseen;
    done += common;
    text.remove_prefix(common);
  }
  return position_of(node, done);
}

ValueTrie::Position ValueTrie::at(Position position, std::size_t now) const {
  if (position == unseen) return unseen;
  return nodes_[node_of(position)].last_returned < now ? unseen : position;
}

}  // namespace octet::checker
