#include <type_traits>

#include "runtime/type_erasure/erased_node.h"
#include "single-leader/replica.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::single_leader {

static_assert(std::is_same_v<Protocol::Input, Input> && std::is_same_v<Protocol::Output, Output>,
              "the Input and Output of replica_messages.h must be those of api/single_leader.h");

std::unique_ptr<AnyNode> make_replica(const Config& config) {
  const Replica node(config);
  return make_node(node);
}

}  // namespace octet::single_leader
