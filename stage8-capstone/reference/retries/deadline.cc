#include "deadline.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdint>

namespace octet::service {

using std::chrono::milliseconds;

std::optional<std::string> time_left(Clock::time_point deadline, Clock::time_point now) {
  const auto left = std::chrono::duration_cast<milliseconds>(deadline - now).count();
  if (left <= 0) return std::nullopt;
  return std::to_string(left);
}

Clock::time_point deadline_of(const std::optional<std::string>& header, Clock::duration max_time,
                              Clock::time_point now) {
  if (!header) return now + max_time;

  std::uint32_t left = 0;
  const char* const end = header->data() + header->size();
  const auto read = std::from_chars(header->data(), end, left);
  if (read.ec != std::errc() || read.ptr != end) return now + max_time;
  return now + std::min<Clock::duration>(milliseconds(left), max_time);
}

}  // namespace octet::service
