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
  void apply(const BetweenShards& message, Values& values, Said& said);

  /// Wounds each attempt that has a lock for which an older transaction waits.
  void wound_younger(Said& said) const;

  /// Whether a transaction has locked the key, or waits for it.
  bool is_claimed(const std::string& key) const;

  bool operator==(const Participant&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(self_, claims_, first_open_, finished_);
  }

 private:
  struct AttemptId {
    Shard coordinator{};
    std::uint64_t number = 0;
    auto operator<=>(const AttemptId&) const = default;
  };
  /// An attempt that has all its locks in this shard, or waits for them.
  struct Claim {
    Age age = {};
    Transaction piece = {};
    bool has_locks = false;
    bool operator==(const Claim&) const = default;
  };

  void prepare(AttemptId id, const Prepare& request, const Values& values, Said& said);
  void finish(AttemptId id, const Decision& decision, Values& values, Said& said);
  void grant_locks(const Values& values, Said& said);
  bool must_wait(const Claim& claim) const;
  void vote(AttemptId id, const Values& values, Said& said) const;

  Shard self_;
  std::map<AttemptId, Claim> claims_;
  // A late Prepare must lock nothing, so finished attempts are remembered, like calls in a session.
  std::map<Shard, std::uint64_t> first_open_;  // by coordinator: its earlier attempts are finished
  std::set<AttemptId> finished_;               // and so are these
};

}  // namespace octet::shards
