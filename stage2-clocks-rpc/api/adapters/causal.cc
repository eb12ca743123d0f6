#include "causal/causal_broadcast.h"

#include <type_traits>

#include "runtime/type_erasure/erased_node.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::causal {

static_assert(std::is_same_v<CausalBroadcast::Protocol::Input, Input> &&
                  std::is_same_v<CausalBroadcast::Protocol::Output, Output>,
              "the Input and Output of CausalBroadcast must be those of api/causal_broadcast.h");

std::unique_ptr<AnyNode> make_causal_broadcast(const Config& config) {
  const CausalBroadcast node(config);
  return make_node(node);
}

}  // namespace octet::causal
