#include <type_traits>

#include "quorums/store_node.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::store {

static_assert(std::is_same_v<StoreNode::Protocol::Input, Input> &&
                  std::is_same_v<StoreNode::Protocol::Output, Output>,
              "the Input and Output of store_protocol.h must be those of api/store.h");

std::unique_ptr<AnyNode> make_store_node(const Config& config) {
  const StoreNode node(config);
  return make_node(node);
}

}  // namespace octet::store
