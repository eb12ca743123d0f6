#pragma once

#include <string>

#include "graders/harness/processes/workload.h"
#include "graders/stage3-partitioning/quorums/store_cluster.h"
#include "runtime/describe.h"

namespace octet::store::grader {

/// Drives a cluster of real processes with strict quorums, verifying every response with
/// SiblingChecker. Clients repeatedly read one of a few shared keys and often write it back,
/// usually with that read's context.
class StoreWorkload : public grading::Workload<Input, Output> {
 public:
  StoreWorkload(std::size_t nodes, grading::Random random);

  const SlotMap& map() const { return map_; }

  /// Sends this map to all running nodes, and to other nodes when they start.
  void announce(const SlotMap& map);

  /// Drains the workload, writes through a node that doesn't replicate the key, and kills all nodes
  /// as soon as the response arrives.
  void lose_power_after_a_write();

  /// Drains the workload and then reads every key at every node.
  void read_everything();

 private:
  std::unique_ptr<AnyNode> make(NodeId) const override { return make_store_node(config_); }
  std::string name(NodeId id) const override { return describe("node {}", id); }
  void on_start(NodeId id) override;
  bool on_end(NodeId id, std::size_t call, const Output& output) override;
  void scale_timeouts(int factor) override;

  std::string any_key();
  void read(NodeId id, const std::string& key);
  void read_all_keys(NodeId id);
  void write(NodeId id, const std::string& key, const std::string& context);
  void invoke(NodeId id, const Input& input);
  void wait_until_idle();

  Config config_;
  SlotMap map_;
  bool is_draining_ = false;  // clients issue no new requests
  grading::Random random_;
  SiblingChecker checker_{/*quorums_overlap=*/true};
};

}  // namespace octet::store::grader
