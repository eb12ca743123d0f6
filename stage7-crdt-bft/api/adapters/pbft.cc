#include <type_traits>

#include "pbft/client.h"
#include "pbft/replica.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::pbft {

static_assert(std::is_same_v<Client::Protocol::Input, ClientInput> &&
                  std::is_same_v<Client::Protocol::Output, ClientOutput> &&
                  std::is_same_v<Replica::Protocol::Output, ReplicaOutput>,
              "the Input and Output of both nodes must be those of api/pbft.h");

std::unique_ptr<AnyNode> make_replica(const Config& config) {
  const Replica node(config);
  return make_node(node);
}

std::unique_ptr<AnyNode> make_client(const Config& config) {
  const Client node(config);
  return make_node(node);
}

}  // namespace octet::pbft
