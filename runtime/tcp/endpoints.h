#pragma once

#include <asio/ip/tcp.hpp>
#include <map>
#include <string>
#include <vector>

#include "runtime/node.h"

namespace octet::tcp {

/// Reads the ports of nodes on this machine from command-line arguments: "2=7002" is node 2 at port
/// 7002. Throws std::runtime_error if an argument has another form, or a node is named twice.
std::map<NodeId, asio::ip::tcp::endpoint> parse_endpoints(const std::vector<std::string>& texts);

}  // namespace octet::tcp
