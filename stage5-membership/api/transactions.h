#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 5e: atomic commit, which ensures that writes on several nodes take effect either everywhere
/// or nowhere (Gray 1978). Numbers in parentheses refer to the rules of lesson 5e. You design the
/// messages and records yourself.
///
/// Transactions are run by a coordinator node, while participant nodes store the data. Any node can
/// crash and restart with its persisted records.
namespace octet::transactions {

using operators::operator==, operators::operator<<;

struct Config {
  NodeId coordinator;
  /// A round trip takes less than this, including disk writes, unless a message is lost or a node
  /// is down.
  Duration timeout = std::chrono::milliseconds(200);
  /// Three-phase commit (Skeen 1981): participants can decide without the coordinator (5e.8).
  bool three_phase = false;
  bool operator==(const Config&) const = default;
};

/// Part of a transaction that is executed by one participant.
struct Write {
  NodeId participant;
  std::string key;
  std::string value;  // not empty
  /// Optional precondition: the participant votes no if the key has a different value. Keys that
  /// were never written have the empty value.
  std::optional<std::string> expected = {};
  bool operator==(const Write&) const = default;
};

/// Input that starts a transaction at the coordinator, with one write for each participant
/// involved. Transaction numbers increase, even across crashes.
struct Begin {
  std::uint64_t number = 0;
  std::vector<Write> writes;
  bool operator==(const Begin&) const = default;
};
using Input = std::variant<Begin>;

/// Output reporting a transaction's final outcome. Unless it crashes first, the coordinator emits
/// this for every transaction, as does each participant that voted yes.
struct Decided {
  std::uint64_t number = 0;
  bool committed = false;
  bool operator==(const Decided&) const = default;
};
using Output = std::variant<Decided>;

/// Optional state for ./lab play and ./lab view, which the tests ignore and you can leave empty.
/// Both maps are keyed by transaction number.
struct CoordinatorView {
  /// Participants whose yes vote has arrived, for each undecided transaction.
  std::map<std::uint64_t, std::set<NodeId>> yes_votes = {};
  /// Participants that have yet to acknowledge each committed transaction.
  std::map<std::uint64_t, std::set<NodeId>> commit_unconfirmed = {};
};

struct ParticipantView {
  std::map<std::string, std::string> values;  // written by committed transactions
  /// Keys of the transactions for which this participant voted yes and has not yet learned the
  /// outcome (5e.4).
  std::set<std::string> locked;
};

}  // namespace octet::transactions
