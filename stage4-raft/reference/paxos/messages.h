#pragma once

#include <optional>
#include <variant>

#include "stage4-raft/api/paxos.h"

/// The messages of the two phases (§2.2). Each reply names the ballot that it answers.
namespace octet::paxos {

/// Phase 1a: a proposer asks the acceptors to vote in no lower ballot.
struct Prepare {
  Ballot ballot{};
};

/// Phase 1b: an acceptor promises that, and reports its last vote.
struct Promise {
  Ballot ballot{};
  std::optional<Vote> vote;
};

/// Phase 2a: a proposer asks the acceptors for this vote.
struct Accept {
  Vote vote;
};

/// Phase 2b: an acceptor tells the proposer and all learners about its vote.
struct Accepted {
  Vote vote;
};

/// An acceptor has promised a higher ballot.
struct Nack {
  Ballot promised{};
};

using Message = std::variant<Prepare, Promise, Accept, Accepted, Nack>;

}  // namespace octet::paxos
