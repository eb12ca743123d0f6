#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <sstream>
#include <string>
#include <string_view>

#include "stage8-capstone/apps/service/stages/2-clocks/timestamp.h"

namespace octet::service::app {

/// What can happen to an order, in the usual sequence.
enum class OrderEvent : std::uint8_t {
  received,   // a frontend has received the order
  forwarded,  // a gateway hands it to the box office
  charging,   // an application server asks the provider for the money
  charged,    // the provider has responded
  confirmed,  // the gateway's three possible responses
  sold_out,
  rejected,
  answered,  // the frontend responds to the customer
};

inline constexpr std::array<std::string_view, 8> order_event_names = {
    "received",  "forwarded", "charging", "charged",
    "confirmed", "sold-out",  "rejected", "answered"};

inline std::string_view name_of(OrderEvent event) {
  return order_event_names.at(static_cast<std::size_t>(event));
}

/// One line of a server's log. `server`, `run` and `sequence` identify a record, so that readers
/// can skip duplicates and notice gaps.
struct LogRecord {
  std::string server;                // "gateway-2"
  std::uint32_t run = 0;             // chosen at random whenever the server starts
  std::uint64_t sequence = 0;        // counts the records of a run, from 1
  std::int64_t wall_us = 0;          // the server's wall clock, in microseconds since 1970
  Timestamp timestamp = {};          // zero if the server has no clock
  bool might_be_misordered = false;  // its timestamp might not exceed those of its causes
  OrderEvent event = OrderEvent::received;
  std::uint64_t order = 0;
};

/// Separates the fields by spaces, in the order of their declaration.
inline std::string to_line(const LogRecord& record) {
  std::ostringstream line;
  line << record.server << ' ' << record.run << ' ' << record.sequence << ' ' << record.wall_us
       << ' ' << record.timestamp.time_us << ' ' << record.timestamp.counter << ' '
       << record.might_be_misordered << ' ' << name_of(record.event) << ' ' << record.order;
  return line.str();
}

/// The inverse of to_line(). Returns nullopt for any other text.
inline std::optional<LogRecord> parse_log_record(const std::string& line) {
  LogRecord record;
  std::string event;
  std::istringstream fields(line);
  fields >> record.server >> record.run >> record.sequence >> record.wall_us >>
      record.timestamp.time_us >> record.timestamp.counter >> record.might_be_misordered >> event >>
      record.order;

  const auto* const name = std::ranges::find(order_event_names, event);
  if (!fields || name == order_event_names.end()) return std::nullopt;
  record.event = static_cast<OrderEvent>(name - order_event_names.begin());
  return record;
}

}  // namespace octet::service::app
