#pragma once

#include <vector>

#include "runtime/operators.h"
#include "stage4-raft/api/log.h"

/// Multi-Paxos: a log in which Paxos chooses the entry of each slot. "§" refers to Lamport 2001,
/// "Paxos Made Simple". Each server is proposer, acceptor and learner.
namespace octet::multi_paxos {

using operators::operator==, operators::operator<<;

using namespace consensus;  // the inputs, the outputs and the Config of log.h

using Ballot = Term;

/// Records that an acceptor accepted `entry` for `slot` (numbered from 1) in `ballot`. Because
/// `entry.term` remains the ballot in which the entry was first proposed, it can be lower than
/// `ballot`.
struct Vote {
  Index slot{};
  Ballot ballot{};
  Entry entry;
  bool operator==(const Vote&) const = default;
};

/// Observable server state. `promised` and `votes` must show only what was passed to persist().
struct View {
  Status status;      // `term` is the highest ballot led, followed or attempted
  Ballot promised{};  // the server will not vote in a lower ballot
  /// Latest vote in each slot after status.commit_index, and optionally in earlier slots. If the
  /// server knows which entry was chosen in a slot, it may show that entry instead, with a ballot
  /// in which the entry was chosen.
  std::vector<Vote> votes = {};
};

}  // namespace octet::multi_paxos
