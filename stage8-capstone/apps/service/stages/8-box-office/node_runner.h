#pragma once

#include <asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "runtime/tcp/runner.h"
#include "stage8-capstone/api/box_office.h"
#include "stage8-capstone/apps/service/electives/tracing/order_traces.h"
#include "stage8-capstone/apps/service/stages/2-clocks/order_log.h"

namespace octet::service::app {

/// Identity and peer addresses for a node of part 8k.
struct NodeOptions {
  std::uint32_t id = 0;
  std::vector<std::string> gateways;  // such as "201=gateway-1:18025"
  std::vector<std::string> servers;
  std::size_t cores = 2;     // per application server
  std::string certificates;  // the folder for mutual TLS, which is required beyond the loopback
};

/// Connects a gateway or an application server to its peers over TCP, without starting it. As in
/// the simulator, its records do not survive a crash. Its messages carry the timestamps of `log`
/// and the announcements of `traces`. Throws std::invalid_argument for bad options.
tcp::Runner make_runner(asio::io_context& io, const NodeOptions& options, OrderLog& log,
                        OrderTraces& traces);

/// Starts the node, and reports on stderr when it rejects a peer or a message.
void start_node(tcp::Runner& runner);

}  // namespace octet::service::app
