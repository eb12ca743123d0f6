#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

#include "graders/harness/world/cut.h"
#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"
#include "testing/node_lists.h"

namespace octet::pbft::grader {

using grading::first_of;
using grading::joined;

inline std::vector<NodeId> without_first(const std::vector<NodeId>& all, std::size_t count) {
  return {all.begin() + static_cast<std::ptrdiff_t>(count), all.end()};
}

/// Makes f replicas Byzantine, including the primary, by giving each a twin.
struct Twins {
  explicit Twins(Cluster& cluster) : originals({cluster.primary()}) {
    for (const NodeId id : cluster.without(originals)) {
      (originals.size() < cluster.max_faulty() ? originals : correct).push_back(id);
    }
    for (const NodeId id : originals) twins.push_back(cluster.add_twin(id));
  }

  /// Connects the originals to `group` and their twins to the remaining nodes.
  void equivocate(World& world, const std::vector<NodeId>& group) const {
    const auto is_among = [](const std::vector<NodeId>& ids, NodeId id) {
      return std::ranges::find(ids, id) != ids.end();
    };
    for (const NodeId id : world.ids()) {
      if (is_among(originals, id) || is_among(twins, id)) continue;
      grading::cut(world, {id}, is_among(group, id) ? twins : originals);
    }
    grading::cut(world, originals, twins);
  }

  std::vector<NodeId> originals;
  std::vector<NodeId> twins;
  std::vector<NodeId> correct;
};

/// Forces a view change by isolating the primary while all clients submit payments.
inline void interrupt_primary(World& world, Cluster& cluster, Duration time) {
  world.isolate(cluster.primary());
  cluster.pay_all();
  world.run_for(time);
  world.heal();
}

}  // namespace octet::pbft::grader
