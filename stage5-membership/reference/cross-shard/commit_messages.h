#pragma once

#include <compare>
#include <cstdint>
#include <variant>
#include <vector>

#include "shards/request.h"

/// Two-phase commit between shards. The home shard of a transaction is its coordinator, and the
/// shards of its keys are the participants. They address each other as shards, not as groups, so
/// each may move at any time.
namespace octet::shards {

/// Orders all transactions: the smaller one is older. A transaction keeps its age when it starts
/// again, so in time it is the oldest.
struct Age {
  std::uint64_t began = 0;  // by the Lamport clock of its coordinator
  CallId id;
  auto operator<=>(const Age&) const = default;
};

/// Asks a participant to lock the keys of its piece of a transaction.
struct Prepare {
  std::uint64_t first_open =
      0;  // all participants have finished the coordinator's earlier attempts
  Age age;
  Transaction piece;
};

/// The participant has the locks. This is the result of its piece if the attempt commits.
struct Vote {
  std::variant<Committed, Rejected> result;
};

/// An older transaction waits for this attempt. The coordinator aborts it, unless it has decided.
struct Wound {};

struct Decision {
  bool commits = false;
};

/// The participant has carried out the decision.
struct Finished {};

struct BetweenShards {
  Shard from{};
  Shard to{};
  std::uint64_t attempt = 0;  // each coordinator numbers its own
  std::variant<Prepare, Vote, Wound, Decision, Finished> content;
  std::uint64_t clock = 0;  // the Lamport clock of the sender
};

/// What a shard says to clients and to other shards.
struct Said {
  std::vector<Reply> replies = {};
  std::vector<BetweenShards> messages = {};
};

}  // namespace octet::shards
