#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "stage3-partitioning/api/rebalancing.h"

namespace octet::rebalancing {

/// Complete state of one key. Storing and moving the value together with the cached responses
/// allows a new owner to deduplicate retries (3b.3).
struct KeyState {
  /// Cached response to a client's most recent write to this key.
  struct Answer {
    std::uint64_t number = 0;  // request number
    Written written;
    bool operator==(const Answer&) const = default;
  };

  std::optional<std::string> value = {};
  std::optional<WallTime> expires = {};  // absolute, so that a move doesn't extend the lifetime
  std::uint64_t version = 0;
  std::map<std::uint64_t, Answer> answers = {};  // by client
  bool operator==(const KeyState&) const = default;
};

/// Returns the result of a Get at time `now`.
Found read(const KeyState& state, WallTime now);

/// Returns the cached response if this write, or a later one from the same client, has already been
/// applied.
std::optional<Written> answer_to(const KeyState& state, RequestId id);

/// Applies a write, which must not be a duplicate, and caches the response.
Written write(KeyState& state, const Request& request, WallTime now);

const std::string& key_of(const Operation& operation);

}  // namespace octet::rebalancing
