#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "runtime/type_erasure/any_node.h"

namespace octet::tcp {

/// The writes of a node that are not durable yet, with the messages and outputs that wait for them.
/// It counts its memory, so that a node gets no more events while its disk is too far behind.
class Backlog {
 public:
  static constexpr std::size_t limit = 16U << 20;  // bytes

  void add_write(AnyEffect effect);

  /// Adds a message or an output that waits for all writes so far.
  void add_waiting(AnyEffect effect);

  /// Whether every write is durable and nothing waits.
  bool is_empty() const { return durable_ == issued_ && waiting_.empty(); }

  /// Whether the node must wait for its disk. The effects of one handler may exceed the limit.
  bool is_full() const { return bytes() > limit; }
  std::size_t bytes() const { return next_bytes_ + submitted_bytes_ + waiting_bytes_; }

  /// Takes all writes since the last batch, for the disk. Empty while the disk is still busy.
  std::vector<AnyEffect> take_batch();

  /// Notes that the last batch is durable.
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
