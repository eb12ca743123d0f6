#pragma once

#include "runtime/operators.h"
#include "stage7-crdt-bft/api/hotstuff.h"

/// Part 7i: Byzantine consensus on one block at a time (Buchman, Kwon and Milosevic 2018), using
/// the same inputs, outputs and configuration as part 7g. The numbers in brackets are the rules of
/// lesson 7i. Students choose the contents of messages.
///
/// Since a crashed replica is treated as Byzantine from then on, no node needs to persist anything.
namespace octet::tendermint {

using operators::operator==, operators::operator<<;

/// `view_timeout` is how long a replica waits in each step of the first round. It waits longer
/// after rounds have failed, up to `max_view_timeout` (7i.4).
using hotstuff::Config;

using hotstuff::Committed;
using hotstuff::Input;
using hotstuff::Output;
using hotstuff::Submit;

/// Tells the graders whose proposal a replica may accept (7i.2).
struct View {
  std::uint64_t height = 0;
  std::uint64_t round = 0;
  NodeId leader = {};  // the proposer of this round
};

}  // namespace octet::tendermint
