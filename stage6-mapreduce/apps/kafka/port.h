#pragma once

#include <cstdint>
#include <memory>

#include "runtime/tcp/runner.h"

namespace octet::kafka {

struct PortOptions {
  std::uint32_t default_partitions = 4;  // of a new topic
  /// Where clients find each broker. For the others, consecutive ids mean consecutive ports at the
  /// host where this one listens.
  std::map<NodeId, net::Address> advertised = {};
};

/// Opens a broker's port for Kafka clients, prints its address, and serves them while the result
/// lives. Requires that the runner's node is a Broker.
std::shared_ptr<void> open_port(asio::io_context& io, const asio::ip::tcp::endpoint& listen,
                                tcp::Runner& runner, const PortOptions& options);

}  // namespace octet::kafka
