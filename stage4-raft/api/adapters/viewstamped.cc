#include "viewstamped/viewstamped.h"
#include "stage4-raft/api/adapters/erased_log.h"
#include "stage4-raft/api/solution.h"

namespace octet::consensus {

std::unique_ptr<AnyNode> make_viewstamped(const Config& config) {
  return std::make_unique<ErasedLog<vr::Viewstamped>>(config);
}

}  // namespace octet::consensus
