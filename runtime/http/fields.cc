#include "runtime/http/fields.h"

#include <fmt/format.h>

#include <array>

#include "runtime/parse.h"

namespace octet::http {

/// We avoid gmtime(), which reads the files of the time zone.
std::string date(std::chrono::system_clock::time_point time) {
  constexpr std::array weekdays{"Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
  constexpr std::array months{"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                              "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};

  const auto midnight = std::chrono::floor<std::chrono::days>(time);
  const std::chrono::year_month_day day(midnight);
  const std::chrono::hh_mm_ss clock(std::chrono::floor<std::chrono::seconds>(time - midnight));

  return fmt::format("{}, {:02} {} {} {:02}:{:02}:{:02} GMT",
                     weekdays.at(std::chrono::weekday(midnight).c_encoding()), unsigned{day.day()},
                     months.at(unsigned{day.month()} - 1), int{day.year()}, clock.hours().count(),
                     clock.minutes().count(), clock.seconds().count());
}

std::optional<std::uint64_t> max_forwards(std::string_view method, std::string_view value) {
  if (method != "OPTIONS" && method != "TRACE") return std::nullopt;
  return to_integer<std::uint64_t>(value);
}

unsigned last_hop_status(std::string_view method) {
  return method == "OPTIONS" ? 200 : 501;
}

}  // namespace octet::http
