#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "payload.h"
#include "stage4-raft/api/raft.h"

namespace octet::raft {

/// Stands for the first entries of a log (§7). At the very start it stands for none, and knows the
/// first members.
struct Snapshot {
  Index index{};             // of the last entry that it stands for
  Term term{};               // of that entry
  std::set<NodeId> members;  // after that entry
  std::string state = {};    // of the application
  bool operator==(const Snapshot&) const = default;
};

/// The log of one server: a snapshot, and the entries after it.
class RaftLog {
 public:
  explicit RaftLog(std::set<NodeId> members) { snapshot_.members = std::move(members); }

  Index first_index() const { return snapshot_.index + 1; }
  Index last_index() const { return snapshot_.index + entries_.size(); }
  Term last_term() const { return term_at(last_index()); }

  /// The term of the entry at `index`. Requires snapshot().index <= index <= last_index().
  Term term_at(Index index) const;

  /// Whether the entry at `index` has this term. Then all entries before it are equal, too (§5.3).
  /// An entry inside the snapshot always matches.
  bool matches(Index index, Term term) const;

  /// Whether a log with this end is at least as up to date as this one (§5.4.1).
  bool is_up_to_date(Index last_index, Term last_term) const;

  /// A hint for a leader whose entry at `mismatch` differs: the first index of our entry's term, or
  /// the end of this log if it is shorter.
  Index conflict_index(Index mismatch) const;

  /// Replaces the log from `from` on by these entries. Requires from <= last_index() + 1.
  void replace(Index from, std::span<const Entry> entries);

  /// How many of these entries, the first of which belongs at `from`, the log already has.
  std::size_t count_matching(Index from, std::span<const Entry> entries) const;

  /// The entries from `from` on, with at most max_bytes of commands, and at least one entry if
  /// there is any.
  std::vector<Entry> read(Index from, std::size_t max_bytes) const;

  const Snapshot& snapshot() const { return snapshot_; }

  /// Puts the snapshot in the place of the entries that it stands for. Keeps the entries after them
  /// only if the log has the last of them (Figure 13).
  void compact(Snapshot snapshot);

  /// The latest entry up to `index` that changes the members, or the end of the snapshot.
  Index last_change(Index index) const;
  /// The members after the entry at `index`.
  const std::set<NodeId>& members_at(Index index) const;

  std::span<const Entry> all() const { return entries_; }
  const Entry& operator[](Index index) const;

  bool operator==(const RaftLog&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(snapshot_, entries_);
  }

 private:
  Snapshot snapshot_;
  std::vector<Entry> entries_;
  std::map<Index, std::set<NodeId>> changes_;  // the entries that change the members
};

}  // namespace octet::raft
