#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/description.h"
#include "runtime/sim/world.h"
#include "stage4-raft/api/multi_paxos.h"

namespace octet::paxos::grader {

using consensus::Index;
using consensus::Term;

/// Checks the invariants of Paxos on the promises and votes of all acceptors, slot by slot. A wrong
/// vote shows a mistake long before two values are chosen. Part 4i has a single slot.
class AcceptorChecker {
 public:
  /// The numbers of the rules.
  struct Rules {
    std::string_view promises;
    std::string_view safe_values;
    bool has_slots = false;
  };

  AcceptorChecker(sim::World& world, const std::vector<NodeId>& ids, Rules rules);
  AcceptorChecker(const AcceptorChecker&) = delete;
  AcceptorChecker& operator=(const AcceptorChecker&) = delete;

  /// An acceptor shows this after a step. Returns what is wrong, or "".
  Description observe(NodeId id, const multi_paxos::View& view, bool has_restarted);

  /// Whether a majority has voted for this value in one ballot.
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
    State durable = {};  // the last state that its disk had completely
    bool has_changed = false;
    Term max_promised{};  // in any incarnation
    Index max_learned{};
    std::uint64_t votes = 0;
  };

  /// A crash may undo a vote until it is durable. So a vote proves that a value is chosen as soon
  /// as it is cast, and forbids other values only when it is durable.
  struct Tally {
    std::set<NodeId> voters = {};
    std::set<NodeId> durable = {};
    bool is_cast = false;  // otherwise servers may only show what they have learned
  };

  void note_durable_state();
  void withdraw_lost_votes(NodeId id, const State& now);
  Description check_monotonic(NodeId id, const State& before, const State& now,
                              std::string_view when) const;
  Description cast(NodeId id, Index slot, const Vote& vote, Term promised);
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
