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
  std::string protocol;  // peers using another protocol are rejected
  std::function<std::unique_ptr<AnyNode>()> make;
  std::map<NodeId, asio::ip::tcp::endpoint> nodes;  // all nodes, including this one
  std::filesystem::path data;                       // directory for durable records
};

/// Control messages, with which the test delivers an input, partitions the node from some peers, or
/// asks for its view.
struct InjectInput {
  Bytes input;
};
struct BlockPeers {
  std::vector<NodeId> from;  // all other links are restored
};
struct RequestView {};
using ControlMessage = std::variant<InjectInput, BlockPeers, RequestView>;

/// What the node's process sends back.
struct EmittedOutput {
  Bytes output;
};
struct CurrentView {
  std::string json;
};
using ControlReply = std::variant<EmittedOutput, CurrentView>;

/// Returns a function that runs the node in a ServerProcess. The server's port accepts a single
/// connection, on which the test sends framed ControlMessages and reads ControlReplies.
StartServer start_node(NodeSpec spec);

}  // namespace octet::grading
