#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "graders/stage3-partitioning/single-leader/replica_model.h"
#include "runtime/sim/world.h"
#include "runtime/violation.h"
#include "stage3-partitioning/api/single_leader.h"

namespace octet::single_leader::grader {

/// Inspects every replica's view after each event and fails the run on a violation. We check that
/// an epoch has at most one leader, that logs match (3c.2), and that values follow from the log
/// (3c.3). If min_replicas > 1, applied or acknowledged entries also have to be sufficiently
/// replicated (3c.1) and present in every later leader's log (3c.4).
class ReplicaChecker {
 public:
  /// Watches the replicas, which must be in the world already.
  ReplicaChecker(sim::World& world, const Config& config);
  ReplicaChecker(const ReplicaChecker&) = delete;
  ReplicaChecker& operator=(const ReplicaChecker&) = delete;

  /// Checks the replicas that have changed and returns a violation or "". Although this runs after
  /// every event, output handlers also call it because they can run earlier.
  Violation check_all();

  /// Returns the leaders observed so far, by epoch.
  const std::map<Epoch, NodeId>& leaders() const { return leaders_; }
  bool leads(NodeId id) const { return known_.at(id).role == Role::leader; }

  /// Returns this replica's last observed log, even if it has crashed since.
  const std::vector<Entry>& log_of(NodeId id) const { return known_.at(id).log; }

  /// Returns any log containing this entry, or nullptr.
  const std::vector<Entry>* log_with(Token place) const;

  /// Returns true if the leader of a later epoch, up to `until`, started without this entry.
  bool is_lost(Token place, Epoch until) const;

  /// Each call to submitted() allows one more occurrence of the write in a log, and refused()
  /// withdraws one.
  void submitted(const Write& write);
  Violation refused(const Write& write);

  /// Records that this replica treats the entries up to `index` as committed, returning a violation
  /// or "".
  Violation mark_committed(NodeId id, Index index);

 private:
  struct Observed {
    std::uint64_t incarnation = 0;
    std::uint64_t handled = 0;
    bool is_new = true;  // not yet observed in this incarnation
    Role role = Role::follower;
    Epoch epoch{};
    Epoch durable_epoch{};  // latest epoch observed while no disk write was pending
    Index applied{};
    Index committed{};
    std::vector<Entry> log = {};
    std::vector<std::uint64_t> digests = {};  // hash of each prefix of the log
    std::multiset<std::string> writes = {};   // all writes in the log
    Values values = {};                       // result of the applied entries
  };

  /// Entry that has to survive all failovers.
  struct CommittedEntry {
    std::uint64_t digest = 0;
    Entry entry;
    NodeId by;   // first replica to apply or acknowledge it
    Epoch in{};  // that replica's epoch at the time
  };

  Violation check_node(NodeId id);
  void remember(Observed& known, const View& view, std::size_t common_prefix);
  Violation check_epoch(NodeId id, const Observed& known, const View& now) const;
  Violation check_applied(NodeId id, const Observed& known, const View& now) const;
  Violation check_log_change(NodeId id, const Observed& known, const View& now,
                             std::size_t common_prefix) const;
  Violation check_writes(NodeId id, Observed& known, std::size_t common_prefix);
  Violation check_values(NodeId id, const Observed& known, const View& now) const;
  Violation check_log_matching(NodeId id) const;
  Violation check_leader(NodeId id, const Observed& known);
  Violation check_leader_completeness(NodeId id, const Observed& known) const;
  Violation check_replication(NodeId id, std::size_t at) const;

  sim::World& world_;
  Config config_;
  std::map<NodeId, Observed> known_;
  std::map<Epoch, NodeId> leaders_;
  /// The epochs of each leader's entries when it took over.
  std::map<Epoch, std::vector<Epoch>> initial_logs_;
  std::vector<CommittedEntry> committed_;
  std::map<std::string, std::size_t> submitted_;  // allowed occurrences of each write in a log
};

}  // namespace octet::single_leader::grader
