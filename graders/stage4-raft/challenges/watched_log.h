#pragma once

#include <map>
#include <memory>
#include <string>

#include "graders/stage4-raft/any-log/causality_tracker.h"
#include "graders/stage4-raft/any-log/log_cluster.h"
#include "graders/stage4-raft/watched_node.h"

namespace octet::raft::grader {

/// Base class for Multi-Paxos, Viewstamped Replication and ZAB clusters, which checks the rules in
/// any-log.md after every step. Subclasses add the protocol-specific rules.
class CheckedLogCluster : public LogCluster {
 public:
  Status status(NodeId id) const override { return statuses_.at(id); }

  /// How many terms have had a leader.
  std::size_t terms() const { return leaders_.size(); }

  /// Called after each handler but before the effects are performed, allowing a crash between
  /// effects.
  std::function<void(const AnyStep&)> after_step;

 protected:
  CheckedLogCluster(World& world, const consensus::Config& config);

  /// Starts the servers, and calls `observe` after each step to record and check the new View.
  template <class View>
  void watch(std::unique_ptr<AnyNode> (*make)(const consensus::Config&),
             std::function<void(const StepOf<View>&)> observe) {
    const auto report = [this, observe](const StepOf<View>& step) {
      statuses_.try_emplace(step.id, step.view.status);
      causality_.receive(step);
      causality_.send(step, step.view.status.is_recovering ? Term{0} : step.view.status.term);
      observe(step);
      check_step(step, step.view.status);
      if (after_step) after_step(step);
    };
    start([=, config = config_] {
      return std::make_unique<WatchedNode<View>>(make(config), report);
    });
  }

  /// Fails the run after this event unless `violation` is empty. We report the first violation.
  void report_violation(Violation violation);

  /// Reports a violation unless the server could know that a majority has joined `term`. `does`
  /// describes the server's action for the failure message, such as "leads in".
  void check_elected(NodeId id, Term term, std::string_view does);

  /// Reports a violation if the leader of `term` is missing a committed entry.
  void check_leader_completeness(NodeId leader, Term term, const Citation& rule);

  consensus::Config config_;

 private:
  void check_step(const AnyStep& step, const Status& now);
  void mark_new_leader(NodeId id) const;
  void check_outputs(const AnyStep& step, const Status& before, const Status& now);
  void check_nothing_is_lost(NodeId id);

  std::map<NodeId, Status> statuses_;
  std::map<Term, NodeId> leaders_;
  CausalityTracker causality_;
  Violation violation_;
};

/// Factory for a cluster running one of the three protocols.
using MakeLog = std::unique_ptr<CheckedLogCluster> (*)(World&, std::size_t size, consensus::Config);

template <class Cluster>
std::unique_ptr<CheckedLogCluster> make_log(World& world, std::size_t size,
                                            consensus::Config config) {
  config.servers = servers_of_size(size);
  return std::make_unique<Cluster>(world, config);
}

}  // namespace octet::raft::grader
