#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "runtime/codec/layout.h"
#include "runtime/storage/disk_ids.h"
#include "runtime/storage/file_disk.h"
#include "runtime/storage/rollback_detector.h"

namespace octet {

/// Everything that a node process stores, and the decision whether it may run on that:
///
///     records, records.flushed   the log, labeled with its author, fingerprint and record layouts
///     stamp                      part of the fingerprint (fingerprint.h)
///     sightings                  how far each node's log has been seen to go
///     disk-ids/, first-members/  see disk_ids.h and first_members.h
///
/// A node whose files are the original ones starts right away, even after a power failure. If they
/// are copies, or the log's mark is gone, only its peers know whether records are missing. The node
/// then has to wait until every server of its group has greeted it without objection.
class NodeFolder {
 public:
  struct Options {
    std::filesystem::path path;
    std::string protocol;
    NodeId self;
    std::vector<NodeId> first_members;
    std::set<NodeId> group = {};  // the other servers that may rely on what this node has stored
    codec::Layouts layouts = {};  // of the node's records
    bool trusts_peers = true;     // without this, we neither ask nor believe them
    bool is_gateway = false;
    bool can_copy_leader = false;
  };

  /// What a node tells the peer to which it connects.
  struct Greeting {
    DiskIds::Pair disks = {};
    RollbackDetector::Report rollbacks = {};
  };

  /// Opens or creates the folder. Throws DiskError, leaving the records as they are, if they are
  /// incomplete, their types have changed, or nobody could resolve a doubt about them.
  explicit NodeFolder(Options options);

  /// Nothing may write to the log before confirm().
  const std::shared_ptr<FileDisk>& log() const { return log_; }

  /// The peers that have to be admitted before the node may start.
  const std::set<NodeId>& awaited() const { return awaited_; }

  /// Tells the user why the node waits. Requires that awaited() isn't empty.
  std::string reason_to_wait() const;

  Greeting greeting_for(NodeId peer) const;

  /// Returns false if the peer has lost records, and throws DiskError if this node has to stop.
  bool admit(NodeId peer, const Greeting& greeting);

  /// Durably makes the folder this node's own, with its current layouts. Call this once awaited()
  /// is empty and the node has decoded its records.
  void confirm();

  /// Null if the node doesn't trust its peers.
  RollbackDetector* rollbacks() { return rollbacks_ ? &*rollbacks_ : nullptr; }

 private:
  struct Label {
    NodeId author;
    std::string fingerprint;
    codec::Layouts layouts;
    bool operator==(const Label&) const = default;
  };

  void open_log();
  void check_layouts() const;
  void open_disk_ids();
  std::optional<std::string> find_doubt() const;
  RollbackDetector::Origin origin() const;

  Options options_;
  std::shared_ptr<FileDisk> log_;
  std::optional<Label> label_;        // missing in a new log, and in one of version 3
  std::optional<std::string> doubt_;  // why the log may be incomplete
  std::set<NodeId> awaited_;
  std::optional<DiskIds> disk_ids_;
  std::optional<RollbackDetector> rollbacks_;
};

}  // namespace octet
