#pragma once

#include <cstdint>
#include <memory>

#include "runtime/tcp/runner.h"

namespace octet::kafka {

struct PortOptions {
  std::uint32_t default_partitions = 4;  // for new topics
  /// Client-facing address of each broker. We assume that unlisted brokers run on the same host as
  /// this one, with consecutive IDs on consecutive ports.
  std::map<NodeId, net::Address> advertised = {};
  std::size_t broker_count = 3;  // including those that are down
  std::size_t min_in_sync = 1;   // of all topics
};

/// Opens a port for Kafka clients, prints the address and serves requests until the returned handle
/// is destroyed. Requires that the runner's node is a Broker.
std::shared_ptr<void> open_port(asio::io_context& io, const asio::ip::tcp::endpoint& listen,
                                tcp::Runner& runner, const PortOptions& options);

}  // namespace octet::kafka
