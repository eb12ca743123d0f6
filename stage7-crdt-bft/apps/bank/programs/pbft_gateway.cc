// Runs several instances of your Client in one process, printing each reply and each accepted
// result.
#include <fmt/format.h>

#include "runtime/tcp/process.h"
#include "stage7-crdt-bft/apps/bank/commands.h"
#include "stage7-crdt-bft/apps/bank/nodes.h"

int main(int argc, char** argv) {
  using namespace octet;
  using namespace octet::bank;
  std::size_t quorum = 0;  // f + 1
  const auto make = [&](NodeId, const std::vector<NodeId>& replicas) {
    quorum = (replicas.size() - 1) / 3 + 1;
    return make_gateway({.common = {.replicas = replicas}});
  };

  const auto parse = [](std::string_view line) -> std::optional<Bytes> {
    const auto pay = parse_payments(line);
    if (!pay) return std::nullopt;
    return encode(GatewayInput(*pay));
  };

  const auto print_output = [&](const Bytes& bytes) {
    GatewayOutput output;
    decode(bytes, output);
    fmt::print("{}\n",
               std::visit([&](const auto& event) { return to_string(event, quorum); }, output));
    std::fflush(stdout);
  };

  return tcp::run_process(argc, argv,
                          {.protocol = "octet bank",
                           .make = make,
                           .parse_input = parse,
                           .on_output = print_output,
                           .trusts_peers = false});
}
