#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "runtime/description.h"
#include "stage4-raft/api/raft.h"

namespace octet::raft::grader {

/// The logs of Viewstamped Replication and ZAB. In both, a server that joins a term takes the whole
/// log with which its leader began, and then only appends the leader's entries. An entry is
/// committed when a majority has it in one term.
class TermLogChecker {
 public:
  /// How the protocol calls a term, and the numbers of its two rules.
  struct Vocabulary {
    std::string_view term;
    std::string_view one_log;
    std::string_view commit;
  };

  TermLogChecker(std::size_t majority, Vocabulary vocabulary)
      : majority_(majority), vocabulary_(vocabulary) {}

  /// A server has joined this term, and has this log. Returns what is wrong, or "".
  Description join(NodeId id, Term term, std::span<const Entry> log);
  Description check_commit_index(NodeId id, Index commit_index) const;

  /// How many servers have ever joined this term.
  std::size_t members(Term term) const;
  /// The most entries that this server has had in this term.
  std::size_t length(NodeId id, Term term) const;
  /// The number of entries with which the term began. Requires that it has members.
  std::size_t inherited(Term term) const { return terms_.at(term).inherited; }

 private:
  struct Log {
    NodeId first;  // the server that showed it first
    std::size_t inherited = 0;
    std::vector<Entry> entries = {};
    std::map<NodeId, std::size_t> lengths = {};  // the greatest of each server
  };

  std::size_t majority_;
  Vocabulary vocabulary_;
  std::map<Term, Log> terms_;
  std::size_t on_majority_ = 0;  // the most entries that a majority has had in one term
};

/// Whether this log, whose first index is 1, has the entry.
bool has(std::span<const Entry> log, const Committed& committed);

/// Makes `copy` equal to `log`. Most steps change little, so it copies only what differs.
void copy_changes(std::span<const Entry> log, std::vector<Entry>& copy);

}  // namespace octet::raft::grader
