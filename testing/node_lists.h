#pragma once

#include <vector>

#include "runtime/node.h"

/// Order-preserving operations on lists of node ids.
namespace octet::grading {

inline std::vector<NodeId> first_of(std::vector<NodeId> nodes, std::size_t count) {
  nodes.resize(count);
  return nodes;
}

inline std::vector<NodeId> without(std::vector<NodeId> nodes, const std::vector<NodeId>& these) {
  for (const NodeId node : these) std::erase(nodes, node);
  return nodes;
}

inline std::vector<NodeId> joined(std::vector<NodeId> nodes, const std::vector<NodeId>& others) {
  nodes.insert(nodes.end(), others.begin(), others.end());
  return nodes;
}

}  // namespace octet::grading
