#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "commit_messages.h"
#include "shards/values.h"

namespace octet::shards {

/// Keeps the locks of a shard, from its vote to the decision (strict two-phase locking).
///
/// There is no deadlock, by the rule *wound-wait* (Rosenkrantz, Stearns and Lewis 1978). A younger
/// transaction waits for an older one. An older one makes the younger start again. So a cycle of
/// waiting transactions cannot last.
class Participant {
 public:
  explicit Participant(Shard self) : self_(self) {}

  /// Handles a Prepare or a Decision, and ignores other messages.
  void apply(const CommitMessage& message, Values& values, Outbox& outbox);

  /// Wounds each attempt that has a lock for which an older transaction waits.
  void wound_younger(Outbox& outbox) const;

  /// Whether a transaction has locked the key, or waits for it.
  bool is_requested(const std::string& key) const;

  bool operator==(const Participant&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(self_, lock_requests_, first_open_, finished_);
  }

 private:
  struct AttemptId {
    Shard coordinator{};
    std::uint64_t number = 0;
    auto operator<=>(const AttemptId&) const = default;
  };
  /// An attempt that has all its locks in this shard, or waits for them.
  struct LockRequest {
    Timestamp timestamp = {};
    Transaction subtransaction = {};
    bool has_locks = false;
    bool operator==(const LockRequest&) const = default;
  };

  void prepare(AttemptId id, const Prepare& request, const Values& values, Outbox& outbox);
  void finish(AttemptId id, const Decision& decision, Values& values, Outbox& outbox);
  void grant_locks(const Values& values, Outbox& outbox);
  bool must_wait(const LockRequest& lock) const;
  void vote(AttemptId id, const Values& values, Outbox& outbox) const;

  Shard self_;
  std::map<AttemptId, LockRequest> lock_requests_;
  // A late Prepare must lock nothing, so finished attempts are remembered, like calls in a session.
  std::map<Shard, std::uint64_t> first_open_;  // by coordinator: its earlier attempts are finished
  std::set<AttemptId> finished_;               // and so are these
};

}  // namespace octet::shards
