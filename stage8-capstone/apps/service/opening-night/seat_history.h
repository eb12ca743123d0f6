#pragma once

#include <string>
#include <vector>

#include "stage8-capstone/apps/service/opening-night/record.h"

namespace octet::service::app::night {

/// The story of a seat that went wrong.
struct SeatHistory {
  /// One log record.
  struct Event {
    std::string time;  // in seconds since the doors opened, such as "12.345+2"
    std::string server;
    std::string text;  // "charged customer 7"
  };

  std::string title;               // "Seat 5 in section 1 was sold twice (8k.1)"
  std::vector<std::string> facts;  // a sentence about each of its orders
  std::string caption;             // explains the order of the events, and what they omit
  std::vector<Event> events;       // sorted by the student's hybrid clocks, if they have run
};

/// Returns the histories of up to `max_count` wrong seats. We prefer grave discrepancies, and among
/// those the seats that went wrong first, since later trouble is often a consequence.
std::vector<SeatHistory> seat_histories(const Record& record, std::size_t max_count);

}  // namespace octet::service::app::night
