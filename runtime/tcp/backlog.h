#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "runtime/type_erasure/any_node.h"

namespace octet::tcp {

/// Holds a node's pending writes and the messages and outputs waiting for them. Tracking memory use
/// allows the runner to apply backpressure when the disk falls behind.
class Backlog {
 public:
  static constexpr std::size_t limit = 16U << 20;  // bytes

  void add_write(AnyEffect effect);

  /// Adds a message or an output that waits for all writes so far.
  void add_waiting(AnyEffect effect);

  /// Whether every write is durable and no effects are waiting.
  bool is_empty() const { return durable_ == issued_ && waiting_.empty(); }

  bool has_writes() const { return durable_ < issued_; }

  /// Whether the node must wait for the disk. This is a soft limit that one handler can overshoot.
  bool is_full() const { return bytes() > limit; }
  std::size_t bytes() const { return next_bytes_ + submitted_bytes_ + waiting_bytes_; }

  /// Returns the next batch to write, which is empty while the previous batch is still in progress.
  std::vector<AnyEffect> take_batch();

  /// Marks the most recent batch as durable.
  void finish_batch();

  /// Takes the next message or output whose writes are durable, if there is one.
  std::optional<AnyEffect> take_ready();

 private:
  struct Waiting {
    AnyEffect effect;
    std::uint64_t write;  // waits until this many writes are durable
  };

  std::vector<AnyEffect> next_;  // the next batch
  std::deque<Waiting> waiting_;
  std::uint64_t issued_ = 0;     // number of writes so far
  std::uint64_t submitted_ = 0;  // number of writes given to the disk
  std::uint64_t durable_ = 0;    // number of durable writes
  std::size_t next_bytes_ = 0;
  std::size_t submitted_bytes_ = 0;  // given to the disk and not yet durable
  std::size_t waiting_bytes_ = 0;
};

}  // namespace octet::tcp
