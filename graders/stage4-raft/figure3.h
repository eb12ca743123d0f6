#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "graders/stage4-raft/any-log/agreement.h"
#include "runtime/violation.h"

namespace octet::raft::grader {

/// Checks the safety properties in Figure 3 and some corollaries after every event, failing the run
/// on a violation. We leave State Machine Safety to AgreementChecker, which all protocols share.
class Figure3Checker {
 public:
  /// Watches `servers`, which must already be in the world. `min_votes` is the number of votes that
  /// a leader needs as long as the membership is fixed.
  Figure3Checker(sim::World& world, std::vector<NodeId> servers, const AgreementChecker& agreement,
                 std::size_t min_votes);
  Figure3Checker(const Figure3Checker&) = delete;
  Figure3Checker& operator=(const Figure3Checker&) = delete;

  /// Must be called whenever a server has handled a message.
  void note_message(NodeId from, NodeId to) { servers_.at(to).senders.insert(from); }

  /// Returns a server's View, or the last one observed if the server is down.
  View view(NodeId id) const;

  /// Returns whether the log contains this entry or has been compacted past it.
  static bool has(const View& view, const Committed& committed);

  /// All leaders so far, by term.
  const std::map<Term, NodeId>& leaders() const { return leaders_; }

 private:
  /// Copy of a server's latest View, which we retain across crashes.
  struct Observed {
    std::uint64_t incarnation = 0;
    std::uint64_t handled = 0;
    bool is_new = true;  // no View of this incarnation yet
    Role role = Role::follower;
    Term term{};
    std::optional<NodeId> voted_for = {};
    Index first{};
    Index commit_index{};
    std::vector<Entry> log = {};
    std::set<NodeId> senders = {};  // servers heard from in the current term
  };

  /// Entry observed in some log, along with the term of the preceding entry.
  struct Seen {
    NodeId at;
    Entry entry;
    std::optional<Term> before;
  };

  Observed& known(NodeId id);
  Violation check();
  Violation check_node(NodeId id);
  void update(Observed& known, const View& view, std::size_t common_prefix);

  // Each check describes a violation in the server's new View, or returns "" if there is none.
  // `common_prefix` is the number of leading log entries that are unchanged.
  Violation check_term(NodeId id, const Observed& known, const View& now) const;
  Violation check_commit_index(NodeId id, const Observed& known, const View& now) const;
  Violation check_truncation(NodeId id, const Observed& known, const View& now,
                             std::size_t common_prefix) const;
  Violation check_term_order(NodeId id, const View& now, std::size_t from) const;
  Violation check_leader(NodeId id, const View& now);
  Violation check_voters(NodeId id, const View& now) const;
  Violation check_log_matching(NodeId id, const View& now, std::size_t common_prefix);
  Violation check_first_index(NodeId id, const View& now) const;
  Violation lost_on_disk(NodeId id, const Committed& committed) const;

  Violation along_with(std::uint64_t earlier_step, Violation violation) const;
  std::optional<Term> committed_term_at(Index index) const;

  sim::World& world_;
  const AgreementChecker& agreement_;
  std::size_t min_votes_;
  std::map<NodeId, Observed> servers_;
  std::map<Term, NodeId> leaders_;
  std::map<Term, std::uint64_t> elections_;  // the trace's event at which each term was won
  std::map<std::pair<Index, Term>, Seen> seen_;
};

}  // namespace octet::raft::grader
