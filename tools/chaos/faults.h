#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/clock.h"

/// A proxy between clients and a server that adds network faults to their connections.
namespace octet::chaos {

/// `up` is from the client to the server, and `down` is back.
enum class Direction { up, down };

/// A moment of a connection: after a time since it was accepted, or after a number of forwarded
/// bytes, whichever comes first. The bytes are those of one direction, or of both together.
struct Moment {
  std::optional<Clock::duration> after = {};
  std::optional<std::uint64_t> bytes = {};
  std::optional<Direction> counted = {};

  bool operator==(const Moment&) const = default;
};

/// The faults of every connection. They can be combined.
struct Faults {
  // Faults of bytes. The order of bytes never changes.
  Clock::duration delay = {};
  Clock::duration jitter = {};  // each delay is drawn from delay - jitter ... delay + jitter
  std::size_t chunk = 0;        // the largest piece in bytes; 0: forward bytes as they come
  Clock::duration gap = {};     // between two pieces
  std::uint64_t bandwidth = 0;  // bytes per second and direction; 0: no limit

  /// Holds bytes back until there are enough, or until none has come for a while. Then writes them
  /// at once.
  struct Coalesce {
    std::size_t bytes = 0;
    Clock::duration quiet = {};

    bool operator==(const Coalesce&) const = default;
  };
  std::optional<Coalesce> coalesce = {};

  /// Forwards nothing for a while in both directions, and then everything.
  struct Stall {
    Moment from;
    Clock::duration lasts = {};

    bool operator==(const Stall&) const = default;
  };
  std::optional<Stall> stall = {};

  // Faults of connections.
  double refuse = 0;                     // the share of connections that is reset at once
  double loss_of_connection = 0;         // the share that is reset within its first 64 KiB
  std::optional<Moment> cut = {};        // closes the connection; both ends see an ordinary close
  std::optional<Moment> reset = {};      // resets the connection; both ends see a reset
  std::optional<Moment> blackhole = {};  // drops the bytes of both directions without an error

  /// Drops the bytes of one direction. The other direction works.
  struct HalfOpen {
    Direction silent = Direction::up;
    Moment from;

    bool operator==(const HalfOpen&) const = default;
  };
  std::optional<HalfOpen> half_open = {};
};

/// Describes the faults, a line for each.
std::vector<std::string> describe(const Faults& faults);

std::string_view arrow(Direction direction);  // "client -> server"

}  // namespace octet::chaos
