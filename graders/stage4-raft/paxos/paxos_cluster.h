#pragma once

#include <map>
#include <set>
#include <string>

#include "graders/stage4-raft/any-log/causality_tracker.h"
#include "graders/stage4-raft/paxos/acceptor_checker.h"
#include "graders/stage4-raft/servers.h"
#include "stage4-raft/api/solution.h"

namespace octet::paxos::grader {

using namespace raft::grader;  // for the helpers in servers.h and text.h

/// Simulates three proposers, some acceptors and two learners, failing the run if an acceptor casts
/// an unsafe vote (acceptor_checker.h) or a learner reports a value that was not chosen.
class PaxosCluster {
 public:
  PaxosCluster(World& world, std::size_t acceptors,
               Duration retry_timeout = Config().retry_timeout);
  PaxosCluster(const PaxosCluster&) = delete;
  PaxosCluster& operator=(const PaxosCluster&) = delete;

  const Config& config() const { return config_; }
  /// Time limit for choosing a value after all faults have healed (4i.5).
  Duration bound() const { return 40 * config_.retry_timeout; }

  /// Gives the proposer a value that has not been proposed before.
  void propose(NodeId proposer);
  /// Gives the proposer this value, which must not be empty.
  void propose(NodeId proposer, const std::string& value);

  /// Runs until this incarnation of each learner has reported a value.
  void wait_until_learned(Duration within);

  /// Restarts a learner, and expects a new proposal to make all learners report the chosen value.
  void expect_a_choice(NodeId proposer);

 private:
  std::unique_ptr<AnyNode> watched(std::unique_ptr<AnyNode> proposer_or_learner);
  std::unique_ptr<AnyNode> watched_acceptor();
  Violation check_step(const StepOf<View>& step);
  bool has_learned(NodeId id) { return learned_in_[id] == world_.incarnation(id); }
  void on_output(NodeId learner, const Chosen& chosen);

  World& world_;
  Config config_;
  AcceptorChecker acceptors_;
  CausalityTracker causality_;
  std::set<std::string> proposed_;
  std::map<NodeId, std::uint64_t> learned_in_;  // last incarnation that reported a value
  std::map<NodeId, Vote> last_votes_;           // per acceptor
  Violation violation_;
};

/// Returns a configuration with three proposers, this many acceptors and two learners.
Config config_of(std::size_t acceptors);

}  // namespace octet::paxos::grader
