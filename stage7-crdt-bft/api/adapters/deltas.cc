#include <type_traits>

#include "deltas/replica.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::deltas {

static_assert(std::is_same_v<Replica::Protocol::Input, Input>,
              "the Input of messages.h must be that of api/deltas.h");

std::unique_ptr<AnyNode> make_replica(const Config& config) {
  const Replica node(config);
  return make_node(node);
}

}  // namespace octet::deltas
