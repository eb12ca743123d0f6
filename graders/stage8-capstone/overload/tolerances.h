#pragma once

#include <cstdint>

namespace octet::service::grader {

// Rules 8j.2 and 8j.3 state these percentages.
inline constexpr std::int64_t min_served_percent = 97;
inline constexpr std::int64_t min_goodput_percent = 80;

/// The lesson allows a controller ten timeouts to adapt before we measure it.
inline constexpr std::int64_t adaptation_timeouts = 10;

}  // namespace octet::service::grader
