#pragma once

#include <gtest/gtest.h>

#include <algorithm>

#include "runtime/sim/world.h"

/// Helpers for testing transfers of slots, shards, snapshots and logs that span many chunks.
namespace octet::large_transfers {

using namespace std::chrono_literals;

constexpr std::size_t value_count = 30;
constexpr std::size_t value_bytes = 20'000;
constexpr std::size_t total_bytes = value_count * value_bytes;

/// Returns a large value that is different for each `number` below value_count.
inline std::string value(std::size_t number) {
  return std::string(value_bytes, static_cast<char>('A' + number));
}

constexpr sim::NetworkOptions lossy_network = {
    .loss = 10_percent, .duplication = 10_percent, .long_delay = 5_percent, .max_delay = 3s};

/// Seven times the 100 ms after which our protocols first retransmit.
constexpr Duration chunk_delay = 700ms;

/// Delays the large messages of a link by chunk_delay, and counts their bytes.
class SlowChunks {
 public:
  SlowChunks(sim::World& world, const sim::Filter& is_on_link) {
    const auto is_chunk = [=, sizes = sizes_](const sim::Envelope& message) {
      if (!is_on_link(message) || message.bytes.size() < value_bytes) return false;
      sizes->total += message.bytes.size();
      sizes->largest = std::max(sizes->largest, message.bytes.size());
      return true;
    };
    world.delay(is_chunk, chunk_delay);
  }

  /// Checks that all the data crossed the link in chunks, and that the sender backed off.
  void expect_backoff() const {
    // A chunk holds a few values, far fewer than the whole transfer.
    constexpr std::size_t max_chunk_bytes = 5 * value_bytes;
    EXPECT_LT(sizes_->largest, max_chunk_bytes);

    // Without backoff, the link would carry each chunk eight times during chunk_delay. Doubling the
    // pause after each attempt halves that.
    constexpr std::size_t max_copies = 5;
    EXPECT_GT(sizes_->total, total_bytes);
    EXPECT_LT(sizes_->total, max_copies * total_bytes);
  }

 private:
  struct Sizes {
    std::size_t total = 0;
    std::size_t largest = 0;
  };

  std::shared_ptr<Sizes> sizes_ = std::make_shared<Sizes>();
};

}  // namespace octet::large_transfers
