#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "graders/harness/net/server_process.h"
#include "graders/harness/processes/node_process.h"
#include "runtime/temporary_folder.h"
#include "testing/random.h"

namespace octet::grading {

/// Runs nodes as real processes that communicate over TCP and persist to disk, allowing a test to
/// send them inputs and to kill, pause or partition them.
///
/// Because they use real time, runs are not reproducible. Tests must reach the same verdict on a
/// slow machine, even though less work will get done.
class Processes {
 public:
  struct Options {
    std::string protocol;
    std::vector<NodeId> nodes;
    std::function<std::unique_ptr<AnyNode>(NodeId)> make;  // called in the node's process
    std::function<std::string(NodeId)> name;               // used in failure messages
    std::function<void(NodeId)> on_start;
    std::function<void(NodeId, const Bytes&)> on_output;
  };

  /// Nodes aren't started until the first call to heal_all().
  Processes(Options options, Random random);

  bool is_up(NodeId id) const { return processes_.contains(id); }
  /// How many times the node was started.
  std::uint64_t incarnation(NodeId id) const { return incarnations_.at(id); }
  std::chrono::nanoseconds now() const {
    return std::chrono::steady_clock::now().time_since_epoch();
  }
  void input(NodeId id, const Bytes& input) { send(id, InjectInput{input}); }

  /// Sends SIGKILL, leaving the outcome of the nodes' outstanding calls unknown.
  void kill(const std::vector<NodeId>& nodes);
  /// Stops these nodes with SIGSTOP until heal_all().
  void pause(const std::vector<NodeId>& nodes);
  /// Cuts all links between the two groups.
  void cut(const std::vector<NodeId>& these, const std::vector<NodeId>& those);
  /// Starts or resumes all nodes and restores all links.
  void heal_all();

  /// Handles outputs for `time`, failing the test if a process exits unexpectedly.
  void run_for(std::chrono::milliseconds time);

  /// Runs until the condition holds, or returns false after 30 s. Calls `slow_down` about every ten
  /// seconds, because nodes on a busy machine might need longer timeouts. If the test then fails on
  /// an overloaded machine, it has no result.
  bool run_until(const std::function<bool()>& condition, const std::function<void()>& slow_down);

  /// Logs the view of each running node, to explain a failure. Later outputs are discarded, so the
  /// test must end after this call.
  void log_final_views();

 private:
  using ControlSocket = std::shared_ptr<asio::ip::tcp::socket>;

  void start(NodeId id);
  void connect_control(NodeId id);
  void send(NodeId id, const ControlMessage& what);
  asio::awaitable<void> listen(NodeId id, ControlSocket control);
  void run_once();

  Options options_;
  Random random_;
  TemporaryFolder folder_;
  asio::io_context io_{1};
  std::map<NodeId, asio::ip::tcp::endpoint> nodes_;
  std::map<NodeId, std::uint64_t> incarnations_;
  std::map<NodeId, std::unique_ptr<ServerProcess>> processes_;  // running nodes
  std::map<NodeId, ControlSocket> controls_;
  std::map<NodeId, std::string> views_;  // in JSON
};

/// Returns `count` random elements.
std::vector<NodeId> sample_nodes(std::vector<NodeId> of, std::size_t count, Random& random);

}  // namespace octet::grading
