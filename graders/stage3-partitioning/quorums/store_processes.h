#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "graders/dsl/processes/processes.h"
#include "graders/stage3-partitioning/quorums/store_cluster.h"

namespace octet::store::trial {

/// A store of real processes with strict quorums, and applications in the test that keep all nodes
/// busy. Each application reads a key, and often writes it with the context of that read, or
/// sometimes with none. They share a few keys. Every answer is checked against SiblingRules.
class StoreProcesses {
 public:
  StoreProcesses(std::size_t nodes, grading::Random random);

  const std::vector<NodeId>& nodes() const { return nodes_; }
  const SlotMap& map() const { return map_; }

  /// For faults, and to let time pass.
  grading::Processes& processes() { return processes_; }

  /// Hands this map to all nodes that are up, and later to each node that starts.
  void use(const SlotMap& map);

  /// Runs until each node has completed `requests` new requests. No fault may be active. The test
  /// fails when half a minute passes without progress.
  void wait_until_done(std::size_t requests);

  /// Lets the applications finish. Then one of them writes at a node without a copy of the key, and
  /// all nodes are killed at the moment of its answer.
  void lose_power_after_a_write();

  /// Lets the applications finish, and then reads every key at every node.
  void read_everything();

  /// Whether requests were given more time, because this machine is busy.
  bool is_slow() const { return is_slow_; }

 private:
  void begin_life(NodeId id);
  void slow_down();
  std::string any_key();
  void read(NodeId id, const std::string& key);
  void read_all_keys(NodeId id);
  void write(NodeId id, const std::string& key, const std::string& context);
  void ask(NodeId id, const Input& input);
  void hear(NodeId id, const Output& output);
  void wait_until_idle();
  void wait_until(const std::function<bool()>& condition, const std::string& what);

  std::vector<NodeId> nodes_;
  Config config_;
  SlotMap map_;
  bool is_slow_ = false;
  bool rests_ = false;  // applications start nothing new
  grading::Random random_;
  SiblingRules rules_{true};
  grading::Processes processes_;
  grading::Calls<grading::Processes, Input, Output> calls_;
  std::size_t waited_for_ = 0;          // the first request that counts for wait_until_done()
  std::map<NodeId, std::size_t> done_;  // how many requests that count have succeeded
};

}  // namespace octet::store::trial
