#include <type_traits>

#include "runtime/type_erasure/erased_node.h"
#include "stage5-membership/api/solution.h"
#include "transactions/coordinator.h"
#include "transactions/participant.h"

namespace octet::transactions {

static_assert(std::is_same_v<Coordinator::Protocol::Input, Input> &&
                  std::is_same_v<Coordinator::Protocol::Output, Output> &&
                  std::is_same_v<Participant::Protocol::Output, Output>,
              "the Input and Output of both nodes must be those of api/transactions.h");

std::unique_ptr<AnyNode> make_coordinator(const Config& config) {
  const Coordinator node(config);
  return make_node(node);
}

std::unique_ptr<AnyNode> make_participant(const Config& config) {
  const Participant node(config);
  return make_node(node);
}

}  // namespace octet::transactions
