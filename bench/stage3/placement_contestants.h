#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "runtime/node.h"

namespace octet::bench {

/// A placement with a number of nodes.
class Candidate {
 public:
  virtual ~Candidate() = default;
  /// Writes the owner of each key.
  virtual void owners(std::span<const std::string> keys, std::span<NodeId> owners) const = 0;
  virtual void add_node() = 0;
  /// A node that may leave: the last one of a jump hash, otherwise one in the middle.
  virtual void remove_node() = 0;
};

struct Placement {
  std::string name;
  /// Has nodes 1 to `nodes`. Placements of ranges use the sorted keys.
  std::function<std::unique_ptr<Candidate>(std::uint32_t nodes,
                                           const std::vector<std::string>& keys)>
      make;
};

/// Modulo; a ring with 100 tokens per node; rendezvous; jump hash; and a map of 100 ranges per
/// node. All ranges have the same number of keys, and a new node takes its share from all others.
std::vector<Placement> placements();

}  // namespace octet::bench
