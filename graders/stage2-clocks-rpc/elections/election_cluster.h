#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "runtime/sim/world.h"
#include "stage2-clocks-rpc/api/election.h"

namespace octet::election::grader {

using NodeFactory = std::unique_ptr<AnyNode> (*)(const Config&);

/// Runs the processes of an election and tracks the leaders that they report. IDs are noncontiguous
/// and not sorted in ring order.
class ElectionCluster {
 public:
  static constexpr Duration default_delay = std::chrono::milliseconds(10);

  /// Adds `size` processes and lets them hold their first election.
  ElectionCluster(sim::World& world, NodeFactory make, std::size_t size,
                  Duration max_delay = default_delay);

  /// Returns the ID with the given rank, where rank 0 is the lowest.
  NodeId id(std::size_t rank) const { return ranks_.at(rank); }
  std::size_t size() const { return ranks_.size(); }

  void elect(NodeId id);

  /// The leader that this process has reported since its last restart.
  std::optional<NodeId> leader(NodeId id) const;
  NodeId highest_up() const { return up().back(); }
  std::vector<NodeId> up() const;

  /// Advances the simulation by the time that an election is allowed to take.
  void run_for_an_election() { world_.run_for(election_timeout()); }

  /// Requires all later Elected outputs to report `leader`, which is valid as long as no process
  /// crashes. Passing nullopt disables the check.
  void expect_only_leader(std::optional<NodeId> leader) { required_leader_ = leader; }

  /// From now on, allows a process to send only to its next live successor, to crashed processes
  /// that it skips, and to processes that have contacted it. Assumes no further crashes or
  /// restarts.
  void expect_messages_along_the_ring();

  /// Checks that every live process follows the highest one. `what` describes the last event for
  /// the failure message.
  void expect_agreement(const Violation& what);

  /// Checks that all live processes follow the same leader, even if it has since crashed.
  void expect_one_leader();

  /// Checks that no messages are sent for the duration of an election.
  void expect_silence();

  std::uint64_t messages() const { return messages_; }

  Duration max_delay() const { return config_.max_delay; }

  /// The time that 2f.5 allows for an election.
  Duration election_timeout() const {
    constexpr std::int64_t delays_per_process = 40;
    return delays_per_process * static_cast<std::int64_t>(size()) * max_delay();
  }

 private:
  void on_output(NodeId id, const Elected& elected);
  std::vector<NodeId> successors_of(NodeId id) const;

  sim::World& world_;
  Config config_;
  std::vector<NodeId> ranks_;
  std::map<std::pair<NodeId, std::uint64_t>, NodeId> leaders_;  // by process and incarnation
  std::optional<NodeId> required_leader_;
  std::uint64_t messages_ = 0;
  sim::Observation counting_;
  sim::Observation routing_;
};

/// Triggers random elections while the nemesis crashes and restarts processes, then checks that all
/// follow the highest one. With `expects_silence`, also checks that messages stop afterward, and
/// that they stop again after one more election in which processes crash for good.
void elect_with_faults(sim::World& world, NodeFactory make, bool expects_silence);

/// Returns three networks with latencies below default_delay: mixed, all fast and all slow.
std::vector<sim::NetworkOptions> latencies();

/// The first two of latencies(), in which a message takes 1 to 9.9 ms, or exactly 1 ms.
inline sim::NetworkOptions mixed_network() {
  return latencies()[0];
}
inline sim::NetworkOptions fast_network() {
  return latencies()[1];
}

}  // namespace octet::election::grader
