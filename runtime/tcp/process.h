#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "runtime/tcp/control.h"
#include "runtime/type_erasure/any_node.h"

namespace CLI {
class App;
}

namespace octet::tcp {

/// Recovery advice for a replicated log's server that has lost its disk. Copying the leader's
/// folder is safe for two reasons. First, a leader that commits a write without the lost server
/// holds every committed entry. Second, if no other server is in a later term, the lost server
/// can't have made a promise in a later term.
constexpr const char* copy_the_leader =
    "let its group commit a write without it, check that ALL other servers run and show the "
    "leader's term, replace its folder by a copy of the leader's, and restart it (see "
    "stage4-raft/lessons/try-it.md)";

/// Hooks and options for running a protocol as a process.
struct Program {
  std::string protocol;  // protocol name
  /// Creates the node. `all` contains the ids from --nodes, but not from --clients.
  std::function<std::unique_ptr<AnyNode>(NodeId id, const std::vector<NodeId>& all)> make;
  ParseInput parse_input;
  /// Optionally opens the --serve port for external programs such as Redis clients, and can replace
  /// the runner's output callback. The returned object is kept alive while the node runs.
  std::function<std::shared_ptr<void>(asio::io_context&, const asio::ip::tcp::endpoint& listen,
                                      Runner&)>
      serve = {};
  /// Adds this program's own options to the command line.
  std::function<void(CLI::App&)> add_options = {};
  /// Receives the node's outputs, which otherwise go to the control port.
  std::function<void(const Bytes& output)> on_output = {};
  /// Returns the schemas of any nested protocol whose messages this node carries as opaque bytes.
  std::function<std::vector<std::string>()> inner_message_types = {};
  /// Recovery advice to print if the node's records are corrupt or lost.
  std::string replacement =
      "start a node with a new number in its place, or remove the folders of all nodes to start "
      "over";
  /// Whether to stop when a peer reports that we lost our disk. Disable if peers can be Byzantine.
  bool trusts_peers = true;
  /// Gateways don't track servers' disk ids, since the first id they see might already be wrong.
  bool is_gateway = false;
  /// Returns the layouts of any types that the node's records carry as opaque bytes, so that we
  /// notice when those change as well.
  std::function<codec::Layouts(const AnyNode& node)> inner_record_types = {};
  /// Whether two members replicate the same data. By default, all of them do.
  std::function<bool(NodeId, NodeId)> are_in_same_group = {};
};

/// Implements main() for a node process:
///
///     primary_backup --id 1 --nodes 1=7001 2=7002 --control 8001 --data /tmp/node1
///
/// --clients 9=7009 adds nodes that have links but are not members, and --check just validates the
/// command line. Bare ports and the control port use the loopback interface. Other addresses, such
/// as 2=bob.local:7700, require --certificates or, in the case of --serve, --open.
///
/// Prints "node 1 is ready" once listening, and runs until SIGINT or SIGTERM. Errors are reported
/// in one line on stderr, with exit code 2 for an invalid command line and 1 otherwise.
int run_process(int argc, char** argv, const Program& program);

}  // namespace octet::tcp
