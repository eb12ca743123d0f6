#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "stage3-partitioning/api/single_leader.h"

namespace octet::single_leader {

/// The log of one replica. Index 0, before the first entry, has epoch 0.
class ReplicaLog {
 public:
  Index last() const { return Index{entries_.size()}; }
  Token end() const { return position(last()); }

  /// The epoch of an entry. The log must have it.
  Epoch epoch_at(Index index) const;
  Token position(Index index) const { return {epoch_at(index), index}; }

  /// Whether the log has this entry. All logs that have it are equal up to it (3c.2).
  bool has(Token position) const;

  /// Where the leader should try next if the logs differ at `mismatch`: at the first entry of the
  /// epoch that this log has there, or after the end of this log.
  Index retry_from(Index mismatch) const;

  /// Replaces everything from this index on by these entries. There must be no gap before them.
  void replace(Index from, std::span<const Entry> entries);

  /// How many of these entries, the first of which has index `from`, the log has already.
  std::size_t known(Index from, std::span<const Entry> entries) const;

  /// The entries from `from` on, at most `max_count`.
  std::vector<Entry> read(Index from, std::size_t max_count) const;

  std::span<const Entry> all() const { return entries_; }
  const Entry& operator[](Index index) const;

  bool operator==(const ReplicaLog&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(entries_);
  }

 private:
  std::vector<Entry> entries_;
};

}  // namespace octet::single_leader
