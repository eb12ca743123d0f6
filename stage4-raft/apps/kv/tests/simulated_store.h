#pragma once

#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "runtime/random.h"
#include "runtime/storage/node_folder.h"
#include "runtime/temporary_folder.h"
#include "stage4-raft/api/kv.h"
#include "stage4-raft/apps/kv/tests/power_supply.h"

namespace octet::kv::demo {

/// Three of our servers and a client, with real folders but a simulated network and clock. It uses
/// each NodeFolder the way tcp::Runner does, in an order that the seed determines.
class SimulatedStore final : private Environment {
 public:
  static inline const std::vector<NodeId> servers = {1, 2, 3};

  /// No server runs yet.
  explicit SimulatedStore(std::uint64_t seed);

  std::filesystem::path folder_of(NodeId server) const;
  PowerSupply& power() { return power_; }

  void start(NodeId server);
  void kill(NodeId server);
  void cut_power(NodeId server);
  /// Cuts all links of the server until heal().
  void isolate(NodeId server) { isolated_.insert(server); }
  void heal() { isolated_.clear(); }

  bool is_up(NodeId server) const { return processes_.contains(server); }
  bool takes_part(NodeId server) const {
    return is_up(server) && processes_.at(server).has_started;
  }
  View view(NodeId server) const;

  /// The message with which a server has stopped since its last start, or "".
  std::string complaint_of(NodeId server) const;

  void run_for(Duration time);

  /// Returns as soon as the client has a result, or nullopt if it gives up.
  std::optional<Result> call(const Operation& operation);

 private:
  static constexpr NodeId client = 100;

  struct Process {
    std::unique_ptr<AnyNode> node;
    std::unique_ptr<NodeFolder> folder;  // the client has none
    bool has_started = false;
    std::map<Bytes, Time> timers = {};
    std::set<NodeId> greeted = {};            // the peers to which it has connected
    std::map<NodeId, NodeRun> admitted = {};  // those whose connections it has accepted
  };

  struct Frame {
    NodeId from;
    NodeId to;
    Bytes message = {};
    LogProgress progress = {};
    std::optional<RollbackDetector::ActiveRuns> notice = {};
  };

  using Effects = std::vector<AnyEffect>;

  void tick();
  void greet(NodeId from, NodeId to);
  void start_node(NodeId id);
  void deliver(const Frame& frame);
  void fire_timers(NodeId id);
  void perform(NodeId id, const Effects& effects);
  void as_process(NodeId id, const std::function<void()>& action);
  bool is_connected(NodeId from, NodeId to) const;

  NodeId id() const override { return current_; }
  Time now() const override { return now_; }
  WallTime wall_clock() const override { return WallTime(now_.time_since_epoch()); }
  std::uint64_t choose(std::uint64_t options) override { return random_.below(options); }

  TemporaryFolder folder_;
  PowerSupply power_;
  Random random_;
  Time now_;
  NodeId current_;

  std::map<NodeId, Process> processes_;
  std::map<NodeId, std::string> complaints_;
  std::set<NodeId> isolated_;
  std::deque<Frame> frames_;

  std::uint64_t last_call_ = 0;
  std::optional<ClientOutput> output_;
};

}  // namespace octet::kv::demo
