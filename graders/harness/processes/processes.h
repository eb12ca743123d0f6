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
#include "graders/harness/random.h"
#include "runtime/temporary_folder.h"

namespace octet::grading {

/// Runs nodes as real processes, with TCP between them and a folder of records for each. The test
/// kills, pauses and partitions them, and hands them the inputs of an application.
///
/// They use the machine's time, so no two runs are equal. On a slow machine less gets done, but the
/// verdict must be the same.
class Processes {
 public:
  struct Options {
    std::string protocol;
    std::vector<NodeId> nodes;
    std::function<std::unique_ptr<AnyNode>(NodeId)> make;  // called at each start, in its process
    std::function<std::string(NodeId)> name;               // describes the node for people
    std::function<void(NodeId)> on_start;                  // called after each start
    std::function<void(NodeId, const Bytes&)> on_output;   // called with each output
  };

  /// Starts no node yet; heal_all() does.
  Processes(Options options, Random random);

  bool is_up(NodeId id) const { return processes_.contains(id); }
  /// How many times the node was started.
  std::uint64_t incarnation(NodeId id) const { return incarnations_.at(id); }
  /// The time of this machine.
  std::chrono::nanoseconds now() const {
    return std::chrono::steady_clock::now().time_since_epoch();
  }
  void input(NodeId id, const Bytes& input) { send(id, InjectInput{input}); }

  /// Kills these nodes with SIGKILL. The outcome of their unanswered inputs stays unknown.
  void kill(const std::vector<NodeId>& nodes);
  /// Stops these nodes with SIGSTOP until heal_all().
  void pause(const std::vector<NodeId>& nodes);
  /// Cuts all links between the two groups.
  void cut(const std::vector<NodeId>& these, const std::vector<NodeId>& those);
  /// Starts or resumes all nodes and restores all links.
  void heal_all();

  /// Lets this time pass, during which outputs are handled. Fails the test if a process ends that
  /// was not killed.
  void run_for(std::chrono::milliseconds time);

  /// Runs until the condition holds. False if it does not hold within half a minute. Meanwhile it
  /// calls `slow_down` every few seconds, because nodes on a busy machine may need longer timeouts.
  bool run_until(const std::function<bool()>& condition, const std::function<void()>& slow_down);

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
  std::map<NodeId, std::unique_ptr<ServerProcess>> processes_;  // those that are up
  std::map<NodeId, ControlSocket> controls_;                    // of these
};

/// Returns `count` random elements.
std::vector<NodeId> sample_nodes(std::vector<NodeId> of, std::size_t count, Random& random);

}  // namespace octet::grading
