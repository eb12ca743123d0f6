#pragma once

#include <asio/ip/tcp.hpp>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "graders/harness/net/server_process.h"
#include "runtime/type_erasure/any_node.h"

namespace octet::grading {

/// What a node needs to run in its own process.
struct NodeSpec {
  NodeId id;
  std::string protocol;  // nodes of other protocols are refused
  std::function<std::unique_ptr<AnyNode>()> make;
  std::map<NodeId, asio::ip::tcp::endpoint> nodes;  // all nodes, including this one
  std::filesystem::path data;                       // its records
};

/// Messages of the test to a node: an input of the application, or the nodes from which it is cut
/// off.
struct InjectInput {
  Bytes input;
};
struct BlockPeers {
  std::vector<NodeId> from;  // all other links are restored
};
using ControlMessage = std::variant<InjectInput, BlockPeers>;

/// Starts the node in its process, for ServerProcess. The test uses the server's port: it sends
/// ControlMessage and receives the node's outputs, each as a frame. Only the first connection is
/// served.
StartServer start_node(NodeSpec spec);

}  // namespace octet::grading
