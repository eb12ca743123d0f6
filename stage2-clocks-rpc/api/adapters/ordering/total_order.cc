#include "ordering/total_order.h"

#include <type_traits>

#include "runtime/type_erasure/erased_node.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::total_order {

static_assert(std::is_same_v<TotalOrder::Protocol::Input, Input> &&
                  std::is_same_v<TotalOrder::Protocol::Output, Output>,
              "the Input and Output of TotalOrder must be those of api/total_order.h");

std::unique_ptr<AnyNode> make_total_order(const Config& config) {
  const TotalOrder node(config);
  return make_node(node);
}

}  // namespace octet::total_order
