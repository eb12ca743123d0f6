#include <type_traits>

#include "lineage/driver.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::lineage {

static_assert(std::is_same_v<Driver::Protocol::Input, Input> &&
                  std::is_same_v<Driver::Protocol::Output, Output>,
              "the Input and Output of driver.h must be those of api/lineage.h");

std::unique_ptr<AnyNode> make_driver() {
  const auto node = Driver();
  return make_node(node);
}

}  // namespace octet::lineage
