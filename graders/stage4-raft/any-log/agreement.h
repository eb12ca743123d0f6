#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/sim/world.h"
#include "stage4-raft/api/raft.h"

namespace octet::raft::grader {

/// Protocol-specific rule numbers that failure messages cite for the properties common to all logs.
struct Citations {
  Citation agreement;
  Citation majority;
  Citation leader;
  Citation progress;
  Citation refusal;
};

/// Checks the protocol-independent safety properties of a replicated log: all servers report the
/// same commands in the same order, and each of those commands was proposed and is stored on a
/// majority. Any violation fails the run.
class AgreementChecker {
 public:
  /// Whether a server has this entry, or had it when it was last up.
  using Holds = std::function<bool(NodeId, const Committed&)>;

  /// The first report of a committed command.
  struct Commit {
    NodeId by;
    /// The term that the server was in. Leaders of earlier terms aren't required to have the entry,
    /// since they could have been elected before the commit.
    Term term{};
    std::uint64_t step = 0;  // World::latest_step() at the time
  };

  AgreementChecker(sim::World& world, std::vector<NodeId> servers, Citations citations,
                   Holds holds);

  void propose(const std::string& command) { ++proposed_[command]; }
  void on_output(NodeId id, const NotLeader& refused);
  /// `term` is the reporting server's current term, rather than the entry's.
  void on_output(NodeId id, const Committed& committed, Term term);

  /// Records that a server's application has installed a snapshot covering this many commands.
  void skip(NodeId id, std::size_t commands) { reported_[id] = {world_.incarnation(id), commands}; }

  /// Disables the checks that count a majority, which we can't identify once membership can change.
  void let_members_change() { has_fixed_members_ = false; }
  bool has_fixed_members() const { return has_fixed_members_; }

  /// All committed commands, in log order.
  const std::vector<Committed>& committed() const { return committed_; }

  /// Requires an element of committed().
  const Commit& commit_of(const Committed& committed) const;

  /// Returns how many commands this server's current incarnation has reported or skipped.
  std::size_t committed_at(NodeId id) const;

  bool is_on_majority(const Committed& committed) const;

  /// Returns the first committed entry that a leader of `term` must have but for which `in_its_log`
  /// returns false.
  std::optional<Committed> first_missing(
      Term term, const std::function<bool(const Committed&)>& in_its_log) const;

 private:
  struct Applied {
    std::uint64_t incarnation = 0;
    std::size_t commands = 0;
  };

  void add(NodeId id, const Committed& committed, Term term);
  void check_proposed(NodeId id, const std::string& command);

  sim::World& world_;
  std::vector<NodeId> servers_;
  Citations citations_;
  Holds holds_;
  bool has_fixed_members_ = true;
  std::map<NodeId, Applied> reported_;
  std::map<std::string, std::uint64_t> proposed_;       // proposals minus rejections
  std::map<std::string, std::uint64_t> commit_counts_;  // commits per command
  std::vector<Committed> committed_;
  std::vector<Commit> commits_;  // one for each element of committed_
};

}  // namespace octet::raft::grader
