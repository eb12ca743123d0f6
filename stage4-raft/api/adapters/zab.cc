#include "zab/zab.h"
#include "stage4-raft/api/adapters/erased_log.h"
#include "stage4-raft/api/solution.h"

namespace octet::consensus {

std::unique_ptr<AnyNode> make_zab(const Config& config) {
  return std::make_unique<ErasedLog<zab::Zab>>(config);
}

}  // namespace octet::consensus
