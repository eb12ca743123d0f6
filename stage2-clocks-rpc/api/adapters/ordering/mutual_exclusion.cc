#include "ordering/mutual_exclusion.h"

#include <type_traits>

#include "runtime/type_erasure/erased_node.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::mutual_exclusion {

static_assert(std::is_same_v<MutualExclusion::Protocol::Input, Input> &&
                  std::is_same_v<MutualExclusion::Protocol::Output, Output>,
              "the Input and Output of MutualExclusion must be those of api/mutual_exclusion.h");

std::unique_ptr<AnyNode> make_mutual_exclusion(const Config& config) {
  const MutualExclusion node(config);
  return make_node(node);
}

}  // namespace octet::mutual_exclusion
