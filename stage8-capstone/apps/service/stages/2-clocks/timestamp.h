#pragma once

#include <compare>
#include <cstdint>
#include <optional>

/// What a server and its clock (pieces/clock.cc) say to each other. The server begins with the last
/// Timestamp that it has issued, and then sends a StampEvent for each of its log records.
namespace octet::service::app {

/// A timestamp that is further ahead of the receiver's wall clock than this is ignored.
inline constexpr std::int64_t max_clock_skew_us = 10'000'000;

/// A HybridTimestamp of part 2a, or zero for none.
struct Timestamp {
  std::int64_t time_us = 0;
  std::uint16_t counter = 0;
  auto operator<=>(const Timestamp&) const = default;
};

struct StampEvent {
  std::uint64_t sequence = 0;         // identifies the record
  std::int64_t wall_us = 0;           // the server's wall clock
  std::optional<Timestamp> received;  // the highest in any message since the previous event
};

struct EventStamped {
  std::uint64_t sequence = 0;
  Timestamp timestamp;
};

}  // namespace octet::service::app
