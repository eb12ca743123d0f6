#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "runtime/operators.h"
#include "stage4-raft/api/log.h"

/// Single-decree Paxos, in which a group chooses one value. "§" refers to Lamport 2001, "Paxos Made
/// Simple".
///
/// Each node has one role: proposer, acceptor or learner. Nodes can crash at any moment and restart
/// with their persisted records, and the network can lose, duplicate, delay and reorder messages.
/// You design the messages and records yourself.
namespace octet::paxos {

using operators::operator==, operators::operator<<;

/// Identifies an attempt to get a value chosen, counting from 1 (the paper's proposal number).
using Ballot = consensus::Term;

/// Configuration shared by all nodes, in which the three lists are disjoint.
struct Config {
  std::vector<NodeId> proposers;
  std::vector<NodeId> acceptors;
  std::vector<NodeId> learners;  // may be empty
  /// We suggest that a proposer wait between one and two times this long before retrying.
  Duration retry_timeout = std::chrono::milliseconds(300);

  /// Returns the smallest number of acceptors that forms a majority.
  std::size_t majority() const { return acceptors.size() / 2 + 1; }
  bool operator==(const Config&) const = default;
};

/// Input that tells a proposer to get a value chosen, preferably this one, which is never empty.
/// Proposers can receive several such inputs, at any time.
struct Propose {
  std::string value;
  bool operator==(const Propose&) const = default;
};

/// Output with which a learner reports, at most once per incarnation, that a majority of the
/// acceptors voted for this value in the same ballot.
struct Chosen {
  std::string value;
};

using Input = std::variant<Propose>;
using Output = std::variant<Chosen>;

/// Records that an acceptor accepted `value` in `ballot`.
struct Vote {
  Ballot ballot{};
  std::string value;
  bool operator==(const Vote&) const = default;
};

/// Acceptor state that has been passed to persist().
///
/// Proposers and learners declare their own View, which the tests ignore and you can leave empty.
/// Any fields that you add, such as a proposer's ballot, phase and value, will appear in traces and
/// on the cards of ./lab play.
struct View {
  Ballot promised{};              // lowest ballot still acceptable; 0 before the first promise
  std::optional<Vote> vote = {};  // most recent vote
};

}  // namespace octet::paxos
