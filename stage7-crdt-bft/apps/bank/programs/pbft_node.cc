// Runs your Replica as a process that the operator can turn Byzantine.
#include "runtime/tcp/process.h"
#include "stage7-crdt-bft/api/solution.h"
#include "stage7-crdt-bft/apps/bank/commands.h"
#include "stage7-crdt-bft/apps/bank/nodes.h"

int main(int argc, char** argv) {
  using namespace octet;
  using namespace octet::bank;
  pbft::Config config;
  const auto make = [&](NodeId id, const std::vector<NodeId>& replicas) {
    const Setup setup{.common = {.replicas = replicas}};
    config = setup.configs().at(id);
    return make_byzantine_replica(id, setup);
  };
  const auto parse = [](std::string_view line) -> std::optional<Bytes> {
    const auto behavior = parse_behavior(line);
    if (!behavior) return std::nullopt;
    return encode(ReplicaInput(*behavior));
  };

  tcp::Program program{"octet bank", make, parse};
  program.inner_message_types = [&] { return pbft::make_replica(config)->message_types(); };
  program.trusts_peers = false;
  return tcp::run_process(argc, argv, program);
}
