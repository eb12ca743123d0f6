#pragma once

#include <memory>

#include "runtime/type_erasure/any_node.h"

namespace octet {

/// Node whose view() returns a `View`. Each api/solution.h uses this alias to declare the view type
/// for the stub generator of sealed grading (graders/harness/stubs/).
template <class View>
using NodeWith = std::unique_ptr<AnyNode>;

}  // namespace octet
