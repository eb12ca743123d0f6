#pragma once

#include <functional>
#include <string>
#include <vector>

#include "graders/harness/world/audit.h"
#include "graders/stage4-raft/any-log/log_cluster.h"
#include "graders/stage4-raft/figure3.h"
#include "stage4-raft/api/solution.h"

namespace octet::raft::grader {

/// Simulated Raft cluster, which also fails the run if a property from Figure 3 is violated
/// (figure3.h). Stage 5 extends this class with snapshots and membership changes.
class Cluster : public LogCluster {
 public:
  using ServerFactory = std::function<NodeWith<View>(const Config&)>;

  /// Uses ids from servers_of_size() unless `config` lists the members. `spares` is the number of
  /// additional servers that start outside the configuration.
  Cluster(World& world, std::size_t size, const Config& config = {}, std::size_t spares = 0,
          const ServerFactory& make = grading::audited<make_server, View>);

  const Config& config() const { return config_; }
  const Figure3Checker& figure3() const { return figure3_; }
  View view(NodeId id) const { return world_.view<View>(id); }
  Status status(NodeId id) const override;
  std::uint64_t promise_fingerprint(NodeId id) const override;

  /// Whether this server has an entry with this command in its log, committed or not.
  bool has_in_log(NodeId id, const std::string& command) const;

  /// Returns the index just past the last entry in this server's log.
  Index end_of_log(NodeId id) const;

  /// Runs until the command is in the log of `id`, which must be reachable from the leader.
  void wait_until_in_log(const std::string& command, NodeId id, Duration within);

  /// Steers the cluster into electing `chosen`, whose log must be at least as up to date as each
  /// voter's. We connect the voters to `chosen` alone, and leave all other servers paused until a
  /// later connect() includes them.
  ///
  /// Since Raft doesn't specify who wins, a correct solution can defeat the steering. After
  /// repeated failures we fall back to testing with random faults and throw UnexpectedWinner.
  void elect(NodeId chosen, const std::vector<NodeId>& voters);

 private:
  std::unique_ptr<AnyNode> watched(std::unique_ptr<AnyNode> server);
  bool holds(NodeId id, const Committed& committed) const override;
  /// Additionally requires all logs to have the same length.
  bool has_caught_up(NodeId id) const override;
  std::string path_of(const std::string& field) const override;

  Config config_;
  Figure3Checker figure3_;
};

struct UnexpectedWinner {};

/// Wraps a scenario so that UnexpectedWinner stops it early without failing the test. A coverage
/// mark records whether the scenario ran to completion.
std::function<void(World&)> steered(std::function<void(World&)> scenario);

/// Leaves the leader able to send but not receive, so that it never learns of a later term, and
/// expects the remaining servers to elect two new leaders in succession.
void elect_despite_a_send_only_leader(World& world, Cluster& cluster);

/// Creates a partial partition in which the leader reaches too few followers to commit. Those
/// followers are also part of a connected majority, which needs all of their votes. We expect the
/// leader to step down, as `rule` requires, and that majority to commit. The network is healed
/// afterward. Requires at least four servers.
void elect_despite_a_partial_partition(World& world, Cluster& cluster, const Citation& rule);

}  // namespace octet::raft::grader
