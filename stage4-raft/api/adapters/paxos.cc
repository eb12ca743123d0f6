#include <type_traits>

#include "paxos/acceptor.h"
#include "paxos/learner.h"
#include "paxos/proposer.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage4-raft/api/solution.h"

namespace octet::paxos {

static_assert(std::is_same_v<Proposer::Protocol::Input, Input> &&
                  std::is_same_v<Learner::Protocol::Output, Output>,
              "the Input of a proposer and the Output of a learner must be those of api/paxos.h");

std::unique_ptr<AnyNode> make_proposer(const Config& config) {
  const Proposer node(config);
  return make_node(node);
}

std::unique_ptr<AnyNode> make_acceptor(const Config& config) {
  const Acceptor node(config);
  return make_node(node);
}

std::unique_ptr<AnyNode> make_learner(const Config& config) {
  const Learner node(config);
  return make_node(node);
}

}  // namespace octet::paxos
