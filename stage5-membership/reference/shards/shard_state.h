#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "cross-shard/coordinator.h"
#include "cross-shard/participant.h"
#include "sessions.h"
#include "values.h"

namespace octet::shards {

/// Everything that belongs to one shard. It moves from group to group as a whole, so no move can
/// leave a session, a lock or a transaction behind.
class ShardState {
 public:
  explicit ShardState(Shard shard = {}) : coordinator_(shard), participant_(shard) {}

  /// Executes a call whose home this shard is, unless it has done so before.
  Outbox apply(const Request& request, const Map& map);

  /// Takes a step of a transaction (part 5i).
  Outbox apply(const CommitMessage& message);

  /// Answers a Get, unless it must wait for a transaction. A repeated Get does no harm, so it needs
  /// no session.
  std::optional<Reply> read(const Request& get) const;

  /// What this shard has told other shards without an answer.
  Outbox retransmissions() const;

  std::size_t keys() const { return values_.size(); }

  bool operator==(const ShardState&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(values_, sessions_, coordinator_, participant_, clock_);
  }

 private:
  Outbox cache_replies(Outbox outbox);
  Outbox stamped(Outbox outbox) const;

  Values values_;
  Sessions sessions_;
  Coordinator coordinator_;
  Participant participant_;
  std::uint64_t clock_ = 0;  // a Lamport clock: no shard's transactions are always the youngest
};

}  // namespace octet::shards
