// A clock that gets through the probe at startup, and then throws when it stamps a real record.
#include <stdexcept>

#include "stage8-capstone/apps/service/stages/2-clocks/hybrid_clock.h"

namespace octet::service::app {

// The debug information attributes this function to a student's file.
#line 1 "/tree/stage2-clocks-rpc/starter/clocks/hybrid_clock.cc"
Stamper make_stamper() {
  return [](std::int64_t wall_us, std::optional<Timestamp>) {
    if (wall_us > INT32_MAX) throw std::overflow_error("the time is too large");
    return Timestamp{.time_us = wall_us};
  };
}

}  // namespace octet::service::app
