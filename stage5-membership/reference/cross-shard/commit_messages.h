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

/// Orders all transactions: the smaller one is older. A transaction keeps its timestamp when it
/// starts again, so in time it is the oldest.
struct Timestamp {
  std::uint64_t began = 0;  // by the Lamport clock of its coordinator
  CallId id;
  auto operator<=>(const Timestamp&) const = default;
};

/// Asks a participant to lock the keys of its subtransaction.
struct Prepare {
  std::uint64_t first_open = 0;  // all participants have finished the earlier attempts
  Timestamp timestamp;
  Transaction subtransaction;
};

/// The participant has the locks. This is the result of its subtransaction if the attempt commits.
struct Vote {
  std::variant<Committed, Rejected> result;
};

/// An older transaction waits for this attempt. The coordinator aborts it, unless it has decided.
struct Wound {};

struct Decision {
  bool commits = false;
};

/// The participant has carried out the decision.
struct DecisionAck {};

struct CommitMessage {
  Shard from{};
  Shard to{};
  std::uint64_t attempt = 0;  // each coordinator numbers its own
  std::variant<Prepare, Vote, Wound, Decision, DecisionAck> content;
  std::uint64_t clock = 0;  // the Lamport clock of the sender
};

/// What a shard sends to clients and to other shards.
struct Outbox {
  std::vector<Reply> replies = {};
  std::vector<CommitMessage> messages = {};
};

}  // namespace octet::shards
