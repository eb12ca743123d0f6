// Stamps the log records of one server with your HybridClock (part 2a).
#include "stage8-capstone/apps/service/stages/2-clocks/hybrid_clock.h"

#include <memory>

#include "stage2-clocks-rpc/api/solution.h"

namespace octet::service::app {

/// An event that follows a message is a receive, and any other event is a local step.
Stamper make_stamper() {
  const std::shared_ptr clock = clocks::make_hybrid_clock({.max_ahead_us = max_clock_skew_us});

  return [clock](std::int64_t wall_us, std::optional<Timestamp> received) {
    std::optional<clocks::HybridTimestamp> timestamp;
    if (received) {
      const clocks::HybridTimestamp message{received->time_us, received->counter};
      timestamp = clock->receive(message, wall_us);
    }
    if (!timestamp) timestamp = clock->tick(wall_us);

    return Timestamp{.time_us = timestamp->time_us, .counter = timestamp->counter};
  };
}

}  // namespace octet::service::app
