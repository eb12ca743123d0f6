#pragma once

#include <set>
#include <string>
#include <vector>

#include "graders/stage4-raft/cluster.h"

/// Helpers for the tests of leadership transfer (dissertation, §3.10).
namespace octet::raft::grader {

/// The application asks `from` to make `to` the leader.
void transfer(sim::World& world, NodeId from, NodeId to);

/// Transfers leadership. Expects that `to` leads in the next term within an election timeout, and
/// that no other server leads in between.
void expect_transfer(sim::World& world, Cluster& cluster, NodeId from, NodeId to);

/// The same, from the current leader to some other server.
void expect_some_transfer(sim::World& world, Cluster& cluster);

/// Keeps track of proposals. Each one must be committed or refused in the end, if no server
/// crashes.
class Proposals {
 public:
  Proposals(sim::World& world, Cluster& cluster);
  Proposals(const Proposals&) = delete;
  Proposals& operator=(const Proposals&) = delete;

  void propose(NodeId at, std::size_t count);

  /// Proposes one command at this server, every `every` from now until `until`.
  void keep_proposing(NodeId at, Duration every, Duration until);

  void expect_ended() const;

 private:
  sim::World& world_;
  Cluster& cluster_;
  std::vector<std::string> proposed_;
  std::set<std::string> refused_;
};

}  // namespace octet::raft::grader
