#include <type_traits>

#include "kademlia/peer.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::kademlia {

static_assert(std::is_same_v<Peer::Protocol::Input, Input> &&
                  std::is_same_v<Peer::Protocol::Output, Output>,
              "the Input and Output of messages.h must be those of api/kademlia.h");

std::unique_ptr<AnyNode> make_peer(const Config& config) {
  const Peer node(config);
  return make_node(node);
}

}  // namespace octet::kademlia
