#include "stage8-capstone/apps/service/stages/8-box-office/node_runner.h"

#include <fmt/format.h>

#include <algorithm>
#include <random>
#include <stdexcept>
#include <utility>

#include "runtime/storage/null_disk.h"
#include "runtime/tcp/endpoints.h"
#include "runtime/tls/transport.h"
#include "stage8-capstone/api/box-office/solution.h"
#include "stage8-capstone/apps/service/stages/2-clocks/timestamped_node.h"

namespace octet::service::app {

tcp::Runner make_runner(asio::io_context& io, const NodeOptions& options, OrderLog& log,
                        OrderTraces& traces) {
  tcp::RunnerOptions runner{.id = options.id, .protocol = "box office", .listen = {}, .peers = {}};
  const auto add_peers = [&](const std::vector<std::string>& endpoints) {
    std::vector<NodeId> ids;
    for (const auto& [id, address] : tcp::parse_endpoints(endpoints)) {
      if (!is_loopback(address) && options.certificates.empty()) {
        throw std::invalid_argument(to_string(address) + " requires --certificates");
      }
      runner.peers[id] = address;
      ids.push_back(id);
    }
    return ids;
  };

  const box_office::Config config{.gateways = add_peers(options.gateways),
                                  .servers = add_peers(options.servers),
                                  .cores = options.cores,
                                  .seed = std::random_device()()};

  const auto own = runner.peers.extract(runner.id);
  if (!own) {
    throw std::invalid_argument(
        fmt::format("node {} is not listed in --gateways or --servers", options.id));
  }
  runner.listen = is_loopback(own.mapped()) ? own.mapped() : net::Address{"*", own.mapped().port};
  if (!options.certificates.empty()) {
    runner.transport = tls::mutual_tls(options.certificates, options.id);
  }

  auto node = std::ranges::contains(config.gateways, runner.id) ? make_gateway(config)
                                                                : make_server(config);
  node = with_order_traces(std::move(node), traces);
  return {io, runner, with_timestamps(std::move(node), log), std::make_unique<NullDisk>()};
}

void start_node(tcp::Runner& runner) {
  runner.on_refusal = [last = std::string()](const std::string& problem) mutable {
    if (std::exchange(last, problem) != problem) fmt::print(stderr, "{}\n", problem);
  };
  runner.start();
}

}  // namespace octet::service::app
