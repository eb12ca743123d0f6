#include <type_traits>

#include "rebalancing/plan.h"
#include "rebalancing/shard_server.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::rebalancing {

static_assert(std::is_same_v<Protocol::Input, Input> && std::is_same_v<Protocol::Output, Output>,
              "the Input and Output of shard_server.h must be those of api/rebalancing.h");

std::unique_ptr<AnyNode> make_shard_server(const Config& config) {
  const ShardServer node(config);
  return make_node(node);
}

}  // namespace octet::rebalancing
