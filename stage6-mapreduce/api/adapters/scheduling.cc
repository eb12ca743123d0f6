#include <type_traits>

#include "runtime/type_erasure/erased_node.h"
#include "scheduling/coordinator.h"
#include "scheduling/worker.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::mapreduce {

static_assert(std::is_same_v<Coordinator::Protocol::Input, CoordinatorInput> &&
                  std::is_same_v<Coordinator::Protocol::Output, CoordinatorOutput>,
              "the Input and Output of coordinator.h must be those of api/scheduling.h");
static_assert(std::is_same_v<Worker::Protocol::Input, WorkerInput> &&
                  std::is_same_v<Worker::Protocol::Output, WorkerOutput>,
              "the Input and Output of worker.h must be those of api/scheduling.h");

std::unique_ptr<AnyNode> make_coordinator(const ClusterConfig& config) {
  const Coordinator node(config);
  return make_node(node);
}

std::unique_ptr<AnyNode> make_worker(const ClusterConfig& config) {
  const Worker node(config);
  return make_node(node);
}

}  // namespace octet::mapreduce
