#pragma once

#include <map>
#include <optional>
#include <vector>

#include "replication/raft_log.h"
#include "runtime/chunk_backoff.h"

namespace octet::vr {

using namespace consensus;

/// Entries that follow each other in a log.
struct Batch {
  Index first{1};
  std::vector<Entry> entries = {};

  /// Those of the entries that continue this log. None if there is a gap between them.
  std::span<const Entry> after(const raft::RaftLog& log) const;
};

/// What a primary knows about the backups that have its log. One batch is in flight to each of
/// them, and commands that are proposed in the meantime share the next one (§6.2).
class Backups {
 public:
  /// The backup has the primary's log up to `last`.
  void acknowledge(NodeId backup, Index last);
  bool contains(NodeId backup) const { return backups_.contains(backup); }

  /// Whether the backup has acknowledged its last batch, and lacks more.
  bool needs_batch(NodeId backup, const raft::RaftLog& log) const;

  /// The first entries that the backup has not acknowledged. They are now in flight. The batch is
  /// empty while the primary backs off.
  Batch next_batch(NodeId backup, const raft::RaftLog& log, const Config& config);

  /// The last index that a majority has, including the primary with this log. Nothing while the
  /// primary and these backups are no majority.
  std::optional<Index> quorum_index(const raft::RaftLog& log, const Config& config) const;

  bool operator==(const Backups&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(backups_);
  }

 private:
  struct Progress {
    Index acknowledged{};
    Index sent{};
    ChunkBackoff<Index> backoff = {};
    bool operator==(const Progress&) const = default;
  };

  std::map<NodeId, Progress> backups_;
};

}  // namespace octet::vr
