#include <type_traits>

#include "multi-leader/leader.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::multi_leader {

static_assert(std::is_same_v<Protocol::Input, Input>,
              "the Input of leader_messages.h must be that of api/multi_leader.h");

std::unique_ptr<AnyNode> make_leader(const Config& config) {
  const Leader node(config);
  return make_node(node);
}

}  // namespace octet::multi_leader
