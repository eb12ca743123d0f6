#include <type_traits>

#include "runtime/type_erasure/erased_node.h"
#include "stage7-crdt-bft/api/solution.h"
#include "tendermint/replica.h"

namespace octet::tendermint {

static_assert(std::is_same_v<Replica::Protocol::Input, Input> &&
                  std::is_same_v<Replica::Protocol::Output, Output>,
              "the Input and Output of messages.h must be those of api/tendermint.h");

std::unique_ptr<AnyNode> make_replica(const Config& config) {
  const Replica node(config);
  return make_node(node);
}

}  // namespace octet::tendermint
