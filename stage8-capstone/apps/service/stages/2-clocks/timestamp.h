#pragma once

#include <compare>
#include <cstdint>

namespace octet::service::app {

/// A HybridTimestamp of part 2a, or zero for none. The service has a type of its own because a
/// course might leave out stage 2.
struct Timestamp {
  std::int64_t time_us = 0;
  std::uint16_t counter = 0;

  auto operator<=>(const Timestamp&) const = default;
};

}  // namespace octet::service::app
