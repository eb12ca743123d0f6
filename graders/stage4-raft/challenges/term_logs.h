#pragma once

#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "runtime/violation.h"
#include "stage4-raft/api/raft.h"

namespace octet::raft::grader {

/// Checks logs in Viewstamped Replication and ZAB, where a server joins a term by adopting the
/// leader's entire initial log and afterward only appends that leader's entries. An entry is
/// committed once a majority has stored it within the same term.
class TermLogChecker {
 public:
  /// The protocol's word for "term" and the rule numbers to cite in failure messages.
  struct Vocabulary {
    std::string_view term;
    Citation one_log;
    Citation commit;
  };

  TermLogChecker(std::size_t majority, Vocabulary vocabulary)
      : majority_(majority), vocabulary_(std::move(vocabulary)) {}

  /// Records that a server is in `term` with this log, returning a violation or "".
  Violation join(NodeId id, Term term, std::span<const Entry> log);

  /// Returns a violation if no majority has stored the log up to this index in one term, or "".
  Violation check_commit_index(NodeId id, Index commit_index) const;

  /// How many servers have ever joined this term.
  std::size_t members(Term term) const;
  /// Returns the maximum length of this server's log during `term`.
  std::size_t length(NodeId id, Term term) const;
  /// Returns the length of the term's initial log. Some server must have joined the term.
  std::size_t inherited(Term term) const { return terms_.at(term).inherited; }

 private:
  struct Log {
    NodeId first;  // first server to join the term
    std::size_t inherited = 0;
    std::vector<Entry> entries = {};
    std::map<NodeId, std::size_t> lengths = {};  // longest log of each server in this term
  };

  std::size_t majority_;
  Vocabulary vocabulary_;
  std::map<Term, Log> terms_;
  std::size_t on_majority_ = 0;  // longest prefix stored by a majority within one term
};

/// Whether this log, whose first index is 1, has the entry.
bool has(std::span<const Entry> log, const Committed& committed);

/// Makes `copy` equal to `log` by copying just the differing suffix, which is usually short.
void copy_changes(std::span<const Entry> log, std::vector<Entry>& copy);

}  // namespace octet::raft::grader
