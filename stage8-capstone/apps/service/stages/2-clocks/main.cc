// Stamps the log records of one server with your HybridClock (part 2a).
#include "stage2-clocks-rpc/api/solution.h"
#include "stage8-capstone/apps/service/sidecar/host.h"
#include "stage8-capstone/apps/service/stages/2-clocks/timestamp.h"

namespace octet::service::app {
namespace {

clocks::HybridTimestamp to_hybrid(const Timestamp& timestamp) {
  return {.time_us = timestamp.time_us, .counter = timestamp.counter};
}

/// An event that follows a message is a receive, and any other event is a local step.
Timestamp stamp(clocks::AnyHybridClock& clock, const StampEvent& event) {
  std::optional<clocks::HybridTimestamp> timestamp;
  if (event.received) timestamp = clock.receive(to_hybrid(*event.received), event.wall_us);
  if (!timestamp) timestamp = clock.tick(event.wall_us);
  return {.time_us = timestamp->time_us, .counter = timestamp->counter};
}

}  // namespace
}  // namespace octet::service::app

int main() {
  using namespace octet::service::app;
  begin_piece();

  const auto last = receive_from_host<Timestamp>();
  const auto clock =
      octet::clocks::make_hybrid_clock({.max_ahead_us = max_clock_skew_us}, to_hybrid(last));
  for (;;) {
    const auto event = receive_from_host<StampEvent>();
    send_to_host(EventStamped{.sequence = event.sequence, .timestamp = stamp(*clock, event)});
  }
}
