#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "runtime/node.h"

namespace octet::multi_leader::grader {

/// Connected graph of leaders and the links between them.
struct Topology {
  std::string name;
  std::vector<NodeId> leaders;  // ids are neither contiguous nor sorted
  struct Link {
    NodeId one;
    NodeId other;
  };
  std::vector<Link> links = {};  // bidirectional

  std::vector<NodeId> neighbors(NodeId of) const;
  bool are_linked(NodeId one, NodeId other) const;
};

/// These connect `size` leaders, at most seven. A star has its first leader at the center, and a
/// mesh links every pair.
Topology line(std::size_t size);
Topology ring(std::size_t size);
Topology star(std::size_t size);
Topology mesh(std::size_t size);

/// Returns a random spanning tree with a few extra links.
Topology random_graph(std::size_t size, std::uint64_t seed);

}  // namespace octet::multi_leader::grader
