#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/sim/world.h"
#include "runtime/text/description.h"
#include "stage4-raft/api/multi_paxos.h"

namespace octet::paxos::grader {

using consensus::Index;
using consensus::Term;

/// Checks the Paxos invariants on all acceptors' promises and votes, slot by slot (part 4i has one
/// slot). Checking individual votes reveals a bug long before two values would be chosen.
class AcceptorChecker {
 public:
  /// Rule numbers to cite in failure messages.
  struct Rules {
    Citation promises;
    Citation safe_values;
    bool has_slots = false;
  };

  AcceptorChecker(sim::World& world, const std::vector<NodeId>& ids, Rules rules);
  AcceptorChecker(const AcceptorChecker&) = delete;
  AcceptorChecker& operator=(const AcceptorChecker&) = delete;

  /// Records an acceptor's View after a step, returning a violation or "".
  Violation observe(NodeId id, const multi_paxos::View& view, bool has_restarted);

  /// Whether a majority has either voted for this value in one ballot or learned the slot.
  bool is_chosen(Index slot, const std::string& value) const;

  /// Whether the acceptor's last vote has this value, or it has learned the slot.
  bool holds(NodeId id, Index slot, const std::string& value) const;

  /// How many votes the acceptor has cast.
  std::uint64_t votes(NodeId id) const { return acceptors_.at(id).votes; }

 private:
  struct Vote {
    Term ballot{};
    std::string value;
    auto operator<=>(const Vote&) const = default;
  };

  struct State {
    Term promised{};
    Index learned{};
    std::map<Index, Vote> votes = {};  // in the slots after `learned`
  };

  struct Acceptor {
    State now = {};
    State durable = {};  // latest state that was fully on disk
    bool has_changed = false;
    Term max_promised{};  // highest promise, including before restarts
    Index max_learned{};
    std::uint64_t votes = 0;
  };

  /// Acceptors that cast one particular vote. Since a crash can undo a vote that isn't durable, we
  /// are lenient both ways: a vote helps prove a value chosen as soon as it is cast, but rules out
  /// other values only once durable.
  struct Tally {
    std::set<NodeId> voters = {};
    std::set<NodeId> durable = {};
    bool is_cast = false;  // false if we have seen this vote only as a stand-in for a chosen entry
  };

  void note_durable_state();
  void withdraw_lost_votes(NodeId id, const State& now);
  Violation check_monotonic(NodeId id, const State& before, const State& now,
                            std::string_view when) const;
  Violation cast(NodeId id, Index slot, const Vote& vote, Term promised);
  std::size_t possible_voters(Index slot, const Vote& vote) const;
  bool may_be_learned(Index slot, const Vote& vote) const;
  Description to_string(Index slot, const Vote& vote) const;
  bool is_majority(std::size_t count) const { return 2 * count > acceptors_.size(); }

  sim::World& world_;
  Rules rules_;
  std::map<NodeId, Acceptor> acceptors_;
  std::map<Index, std::map<Vote, Tally>> slots_;
};

}  // namespace octet::paxos::grader
