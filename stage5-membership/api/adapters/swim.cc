#include <type_traits>

#include "runtime/type_erasure/erased_node.h"
#include "stage5-membership/api/solution.h"
#include "swim/member.h"

namespace octet::membership {

static_assert(std::is_same_v<Member::Protocol::Input, SwimInput> &&
                  std::is_same_v<Member::Protocol::Output, SwimOutput>,
              "the Input and Output of member.h must be those of api/swim.h");

std::unique_ptr<AnyNode> make_member(const SwimConfig& config) {
  const Member node(config);
  return make_node(node);
}

}  // namespace octet::membership
