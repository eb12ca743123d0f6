#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "runtime/sim/world.h"
#include "runtime/violation.h"
#include "stage4-raft/api/kv.h"

namespace octet::kv::grader {

/// Checks that all servers, in any incarnation, hold the same values after applying the same index
/// (4d.4), that View::applied never decreases within an incarnation, and that each term has at most
/// one leader. We skip servers with pending disk writes, since a crash could undo what they
/// applied.
class ReplicaChecker {
 public:
  ReplicaChecker(sim::World& world, std::vector<NodeId> servers);
  ReplicaChecker(const ReplicaChecker&) = delete;
  ReplicaChecker& operator=(const ReplicaChecker&) = delete;

  consensus::Status status(NodeId server) const { return known_.at(server).log; }

 private:
  Violation check();
  Violation check_node(NodeId server);
  Violation compare(NodeId server, View now);

  /// What we last observed in a server's View.
  struct Observed {
    std::uint64_t handled = 0;
    std::uint64_t incarnation = 0;
    Index applied{};
    consensus::Status log = {};
  };

  sim::World& world_;
  std::vector<NodeId> servers_;
  std::map<NodeId, Observed> known_;
  std::map<consensus::Term, NodeId> leaders_;
  /// For each index, the first server to apply that index and the resulting values.
  std::map<Index, std::pair<NodeId, std::map<std::string, std::string>>> first_;
};

}  // namespace octet::kv::grader
