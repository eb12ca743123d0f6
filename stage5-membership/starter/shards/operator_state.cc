#include "operator_state.h"

#include "rebalancing/plan.h"
#include "runtime/check.h"

namespace octet::shards {

/// slots::plan() is your plan of part 3b.
Letters OperatorState::apply(const Message& message) {
  YOUR_CODE_HERE;
}

/// Returns nothing if your operators only answer questions.
Letters OperatorState::unanswered() const {
  return {};
}

}  // namespace octet::shards
