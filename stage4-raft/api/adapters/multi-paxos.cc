#include "multi-paxos/multi_paxos.h"
#include "stage4-raft/api/adapters/erased_log.h"
#include "stage4-raft/api/solution.h"

namespace octet::consensus {

std::unique_ptr<AnyNode> make_multi_paxos(const Config& config) {
  return std::make_unique<ErasedLog<multi_paxos::MultiPaxos>>(config);
}

}  // namespace octet::consensus
