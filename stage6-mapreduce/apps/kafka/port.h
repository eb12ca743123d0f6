#pragma once

#include <cstdint>
#include <memory>

#include "runtime/tcp/runner.h"

namespace octet::kafka {

/// Opens a broker's port for Kafka clients, and serves them while the result lives. New topics get
/// this number of partitions.
///
/// Requires that the runner's node is a Broker, and that brokers with consecutive ids listen at
/// consecutive ports.
std::shared_ptr<void> open_port(asio::io_context& io, const asio::ip::tcp::endpoint& listen,
                                tcp::Runner& runner, std::uint32_t default_partitions);

}  // namespace octet::kafka
