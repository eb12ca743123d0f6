#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "stage8-capstone/apps/service/stages/2-clocks/timestamp.h"

namespace octet::service::app {

/// A timestamp that is further ahead of the receiver's wall clock than this is rejected.
inline constexpr std::int64_t max_clock_skew_us = 10'000'000;

/// Returns the timestamp of a server's next event, given its wall clock and the highest timestamp
/// that it has received since the previous event.
using Stamper = std::function<Timestamp(std::int64_t wall_us, std::optional<Timestamp> received)>;

/// Wraps a new HybridClock of part 2a. Throws NotWritten if this program was built without one.
Stamper make_stamper();

}  // namespace octet::service::app
