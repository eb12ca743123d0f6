// A replica of the bank as a process: your Replica, which lies when somebody tells it to.
#include "runtime/tcp/process.h"
#include "stage7-crdt-bft/apps/bank/commands.h"
#include "stage7-crdt-bft/apps/bank/nodes.h"

int main(int argc, char** argv) {
  using namespace octet;
  using namespace octet::bank;
  const auto make = [](NodeId id, const std::vector<NodeId>& replicas) {
    return make_byzantine_replica(id, {.common = {.replicas = replicas}});
  };
  const auto parse = [](std::string_view line) -> std::optional<Bytes> {
    const auto behaviour = parse_behaviour(line);
    if (!behaviour) return std::nullopt;
    return encode(ReplicaInput(*behaviour));
  };
  return tcp::run_process(argc, argv, {"octet bank", make, parse});
}
