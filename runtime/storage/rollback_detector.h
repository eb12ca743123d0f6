#pragma once

#include <filesystem>
#include <map>
#include <set>

#include "runtime/node.h"
#include "runtime/storage/sightings.h"

namespace octet {

/// Detects a node that has restarted with an older state of its disk, such as a backup. That disk
/// is consistent in itself, but the node has forgotten what it acknowledged, and its peers would
/// never send those records again.
///
/// Each message carries the progress of the sender's log, which servers keep as Sightings. When two
/// nodes connect, both compare the sighting with the position at which the current run has started.
class RollbackDetector {
 public:
  enum class Origin {
    original,  // the node's own files, as far as it can tell
    doubtful,  // possibly an older state of them
    foreign,   // a copy of another node's folder
    accepted,  // whatever the user has told us to run on
  };

  struct Options {
    std::filesystem::path file;  // for the sightings
    NodeId self;
    NodeId author;  // the node that has written the log
    LogPosition position;
    Origin origin = Origin::original;
    std::set<NodeId> group = {};  // the other servers that may rely on what this node has stored
    /// Gateways remember nothing about their peers, so that a gateway can't cause a server to stop.
    bool is_gateway = false;
    /// Whether a copy of the leader's folder can stand in for a lost one.
    bool can_copy_leader = false;
  };

  /// The runs in which members of the group have written something that the sender may rely on.
  using ActiveRuns = std::map<NodeId, NodeRun>;

  /// What a node tells the peer to which it connects.
  struct Report {
    NodeRun run = {};
    Sighting receiver = {};  // what the sender has seen of the receiver
    ActiveRuns active = {};
  };

  /// Throws LostRecords if the node's own sightings show that its log has been longer.
  explicit RollbackDetector(Options options);

  Report report_for(NodeId peer) const;

  /// Returns false if the peer has lost records, and throws LostRecords if this node has. Also
  /// throws like check_runs().
  bool admit(NodeId peer, const Report& report);

  /// Notes the progress that came with a message from `peer`, while our own log was at `own`.
  /// Returns whether active_runs() has changed, which the group must learn before it gets any
  /// message that could depend on this one.
  bool observe(NodeId peer, const NodeRun& run, LogProgress progress, LogProgress own);

  ActiveRuns active_runs() const;

  /// Throws DiskError if `peer` has relied on a node that we know to have lost records. The group
  /// may then have moved on without writes that only this node has.
  void check_runs(NodeId peer, const ActiveRuns& runs) const;

  /// Notes that our own log is durable up to `position`.
  void note_write(LogPosition position);

  /// Whether the log doesn't continue this node's earlier ones, and so has to get a generation of
  /// at least next_generation(), followed by a call to take_over().
  bool is_new_lineage() const { return !run_.start; }
  std::uint64_t next_generation() const;
  void take_over();

  void flush() const { sightings_.flush(); }

 private:
  bool has_own_sightings() const { return options_.author == options_.self; }
  void check_own_log(NodeId peer, const Sighting& seen) const;
  void check_foreign_log(NodeId peer, const Sighting& seen) const;

  Options options_;
  NodeRun run_;
  Sightings sightings_;
  std::uint64_t generation_seen_ = 0;  // the highest that a peer remembers of this node
};

}  // namespace octet
