#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "commit_messages.h"

namespace octet::shards {

/// Leads the transactions whose home this shard is through two-phase commit. Its state is in the
/// log of a group, so it never crashes and never forgets (Gray and Lamport 2006). It needs no
/// time-out, and finishes a transaction even if the client has died.
class Coordinator {
 public:
  explicit Coordinator(Shard self) : self_(self) {}

  /// Begins a transaction, or an operation on one key that must wait for a lock.
  void begin(const Request& request, Timestamp timestamp, const Map& map, Outbox& outbox);

  /// Handles a Vote, a Wound or a DecisionAck, and ignores other messages.
  void apply(const CommitMessage& message, Outbox& outbox);

  /// Says everything again that has had no answer.
  void retransmit(Outbox& outbox) const;

  /// Whether the call has begun and has no result yet.
  bool is_running(const CallId& id) const;

  bool operator==(const Coordinator&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(self_, last_attempt_, attempts_);
  }

 private:
  /// A transaction, cut into one subtransaction for each participant.
  struct Plan {
    Timestamp timestamp = {};
    bool is_single = false;  // the call was an operation on one key
    std::map<Shard, Transaction> subtransactions = {};
    std::vector<Shard> order = {};  // the participant of each step
    bool operator==(const Plan&) const = default;
  };
  struct Attempt {
    Plan plan = {};
    std::map<Shard, Committed> votes = {};
    std::optional<bool> commits = {};  // the decision
    std::set<Shard> awaited = {};      // participants that have not answered in this phase
    bool operator==(const Attempt&) const = default;
  };

  void attempt(const Plan& plan, Outbox& outbox);
  void count(std::uint64_t number, Shard voter, const Vote& vote, Outbox& outbox);
  void restart(std::uint64_t number, Outbox& outbox);
  void decide(std::uint64_t number, bool commits, Outbox& outbox);
  void begin_phase(std::uint64_t number, Outbox& outbox);
  void send_to_awaited(std::uint64_t number, Outbox& outbox) const;
  static Result result_of(const Attempt& attempt);

  Shard self_;
  std::uint64_t last_attempt_ = 0;
  std::map<std::uint64_t, Attempt> attempts_;  // until all participants have finished them
};

}  // namespace octet::shards
