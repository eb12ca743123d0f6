#include "stage8-capstone/apps/service/opening-night/seat_history.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <sstream>

#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "stage8-capstone/apps/service/opening-night/verdict.h"

namespace octet::service::app::night {
namespace {

using Records = std::vector<LogRecord>;

constexpr std::size_t max_events = 40;

bool is_stamped(const LogRecord& record) {
  return record.timestamp.time_us != 0;
}

bool is_reliable(const LogRecord& record) {
  return is_stamped(record) && !record.might_be_misordered;
}

/// Falls back on the wall clock for a record without a timestamp.
Timestamp time_of(const LogRecord& record) {
  return is_stamped(record) ? record.timestamp : Timestamp{record.wall_us, 0};
}

/// Returns each seat's records, sorted and without duplicates.
std::map<std::uint32_t, Records> records_by_seat(const std::string& logs) {
  std::set<std::string> lines;
  std::istringstream input(logs);
  for (std::string line; std::getline(input, line);) lines.insert(line);

  std::map<std::uint32_t, Records> seats;
  for (const std::string& line : lines) {
    const std::optional<LogRecord> record = parse_log_record(line);
    if (record) seats[hall_seat_of(record->order)].push_back(*record);
  }

  for (auto& [seat, records] : seats) std::ranges::stable_sort(records, {}, time_of);
  return seats;
}

/// Returns the first entry of discrepancies() that applies to the seat.
const Discrepancy& gravest_of(const books::WrongSeat& seat) {
  return *std::ranges::find_if(discrepancies(), [&](const Discrepancy& discrepancy) {
    return seat.discrepancies.contains(discrepancy.name);
  });
}

std::string describe_order(const books::OrderFacts& facts) {
  std::string told = "got no answer";
  if (facts.is_sale()) told = "got the seat";
  if (facts.told.contains("sold-out")) {
    told = facts.is_sale() ? "both got the seat and was turned away" : "was turned away";
  }

  std::string charged = "was charged " + count_of(facts.charges, "time");
  if (facts.charges < 2) charged = facts.charges == 0 ? "wasn't charged" : "was charged once";

  const std::map<std::string, std::string> holders = {
      {"", ""},
      {"this-order", " After the restart, the seat is hers."},
      {"another-order", " After the restart, the seat is someone else's."},
      {"no-one", " After the restart, anyone can buy the seat."}};
  return fmt::format("Customer {} {} and {}.{}", customer_of(facts.order), told, charged,
                     holders.at(facts.holder));
}

SeatHistory::Event describe_event(const LogRecord& record, std::int64_t opened_us) {
  static const std::map<OrderEvent, std::string> actions = {
      {OrderEvent::received, "receives the order of"},
      {OrderEvent::forwarded, "forwards the order of"},
      {OrderEvent::charging, "asks the provider to charge"},
      {OrderEvent::charged, "hears that the provider has charged"},
      {OrderEvent::confirmed, "confirms the seat to"},
      {OrderEvent::sold_out, "says \"sold out\" to"},
      {OrderEvent::rejected, "says \"try again\" to"},
      {OrderEvent::answered, "responds to"}};

  const Timestamp time = time_of(record);
  const double seconds = static_cast<double>(time.time_us - opened_us) / 1e6;
  return {
      .time = fmt::format("{:.3f}+{}", seconds, time.counter),
      .server = printable_line(record.server),
      .text = fmt::format("{} customer {}", actions.at(record.event), customer_of(record.order))};
}

std::string caption_for(const Records& records) {
  if (records.empty()) return "None of its log records has survived.";

  std::string caption =
      std::ranges::all_of(records, is_reliable)
          ? "Its log records, in the order of the hybrid clocks (2a)."
          : "Its log records. Some lack a reliable hybrid timestamp (2a), and may be out "
            "of order because the servers' wall clocks differ.";
  caption += " Times are in seconds, plus the logical counter.";
  caption += " A server that was killed may have lost its last few.";
  if (records.size() > max_events) {
    caption += fmt::format(" These are the first {} of {}.", max_events, records.size());
  }
  return caption;
}

SeatHistory history_of(const books::WrongSeat& seat, const Records& records,
                       std::int64_t opened_us) {
  const Discrepancy& discrepancy = gravest_of(seat);
  SeatHistory history;
  history.title = fmt::format("Seat {} in section {} was {} ({})", seat_of(seat.seat),
                              section_of(seat.seat), discrepancy.predicate, discrepancy.rule);
  for (const books::OrderFacts& facts : seat.orders) history.facts.push_back(describe_order(facts));

  history.caption = caption_for(records);
  for (const LogRecord& record : records) {
    if (history.events.size() == max_events) break;
    history.events.push_back(describe_event(record, opened_us));
  }
  return history;
}

}  // namespace

std::vector<SeatHistory> seat_histories(const Record& record, std::size_t max_count) {
  if (!record.report || record.report->wrong_seats.empty()) return {};
  std::map<std::uint32_t, Records> records = records_by_seat(record.logs);

  struct Priority {
    std::ptrdiff_t gravity = 0;
    std::int64_t last_event_us = 0;
    auto operator<=>(const Priority&) const = default;
  };
  const auto priority_of = [&](const books::WrongSeat& seat) {
    const Records& own = records[seat.seat];
    return Priority{.gravity = &gravest_of(seat) - discrepancies().data(),
                    .last_event_us = own.empty() ? std::numeric_limits<std::int64_t>::max()
                                                 : time_of(own.back()).time_us};
  };

  std::vector<books::WrongSeat> seats = record.report->wrong_seats;
  std::ranges::stable_sort(seats, {}, priority_of);
  seats.resize(std::min(seats.size(), max_count));

  std::vector<SeatHistory> histories;
  for (const books::WrongSeat& seat : seats) {
    histories.push_back(history_of(seat, records[seat.seat], record.opened_us));
  }
  return histories;
}

}  // namespace octet::service::app::night
