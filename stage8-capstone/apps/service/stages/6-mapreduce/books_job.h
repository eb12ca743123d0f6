#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "stage6-mapreduce/api/mapreduce.h"
#include "stage8-capstone/apps/service/stages/2-clocks/log_record.h"
#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"

/// The MapReduce job that closes the books. Its input consists of log records, in any order and
/// with duplicates, and of facts from three other sources:
///
///     told ORDER confirmed            what a customer in the crowd has heard, or "sold-out"
///     ledger ORDER CHARGES settled    the provider's charges, old enough to have been logged
///     ledger ORDER CHARGES recent     their log record may still be on its way
///     store ORDER this-order          who has the seat, or "another-order" or "no-one"
///     taken SEAT                      the store's seat maps show this seat as taken
///
/// Keying all of them by section makes each reduce call a *join* of the sources. Every output value
/// is a JSON object with "counts", which can be added up. A section's also lists its "wrongSeats".
namespace octet::service::app::books {

inline void map_line(const std::string& line, const mapreduce::Emit& emit) {
  const auto section_key = [](std::uint64_t order) {
    return "section " + std::to_string(section_of(order));
  };

  // Without this count, a job that loses one of two duplicates would go unnoticed.
  emit("lines", "");

  if (const std::optional<LogRecord> record = parse_log_record(line)) {
    emit("log " + record->server + " " + std::to_string(record->run),
         std::to_string(record->sequence));

    const bool is_sale =
        record->event == OrderEvent::charged || record->event == OrderEvent::confirmed;
    if (is_sale) emit(section_key(record->order), "sale " + std::to_string(record->order));
    if (record->event == OrderEvent::charging) {
      emit(section_key(record->order), "charging " + std::to_string(record->order));
    }
    return;
  }

  std::string source;
  std::uint64_t order = 0;
  const bool is_fact =
      std::istringstream(line) >> source >> order &&
      (source == "told" || source == "ledger" || source == "store" || source == "taken");
  if (is_fact) {
    emit(section_key(order), line);
  } else {
    emit("damaged", "");
  }
}

/// Since a server numbers its records from 1, every missing number is a lost record.
inline nlohmann::json count_records(const mapreduce::Values& sequence_numbers) {
  std::set<std::uint64_t> seen;
  while (const auto number = sequence_numbers()) seen.insert(std::stoull(std::string(*number)));

  return {{"counts", {{"records", seen.size()}, {"lost", *seen.rbegin() - seen.size()}}}};
}

/// What all sources say about one order.
struct OrderFacts {
  std::uint64_t order = 0;
  bool is_logged = false;            // as a sale
  bool is_charge_requested = false;  // according to the logs
  std::set<std::string> told;
  std::uint64_t charges = 0;
  bool is_settled = false;
  std::string holder;  // empty if the order is too recent for us to have asked the store

  bool is_sale() const { return is_logged || told.contains("confirmed"); }
  bool has_bought() const { return is_sale() || is_settled; }

  /// Names the count that an order which has_bought() belongs to. The provider can complete a
  /// charge after its server has stopped waiting, which leaves nothing more to log.
  const char* kind() const {
    if (is_sale()) return "sales";
    return is_charge_requested ? "unanswered" : "unlogged";
  }
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(OrderFacts, order, is_logged, is_charge_requested, told, charges,
                                   is_settled, holder)

/// A seat for which the sources contradict each other.
struct WrongSeat {
  std::uint32_t seat = 0;  // numbered as by hall_seat_of()
  std::set<std::string> discrepancies;
  std::vector<OrderFacts> orders;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(WrongSeat, seat, discrepancies, orders)

struct SeatFacts {
  bool is_taken = false;
  std::vector<OrderFacts> orders;

  /// A customer has claimed the seat, but hasn't finished her purchase. That breaks no rule.
  bool is_unpaid() const {
    return is_taken &&
           std::ranges::none_of(orders, [](const auto& each) { return each.charges > 0; });
  }
};

/// Groups the facts by seat.
inline std::map<std::uint32_t, SeatFacts> join(const mapreduce::Values& values) {
  std::map<std::uint32_t, SeatFacts> seats;
  std::map<std::uint64_t, OrderFacts> orders;
  while (const auto value = values()) {
    std::istringstream fields{std::string(*value)};
    std::string source;
    std::uint64_t order = 0;
    fields >> source >> order;
    if (source == "taken") {
      seats[hall_seat_of(order)].is_taken = true;
      continue;
    }

    OrderFacts& facts = orders[order];
    facts.order = order;
    std::string word;
    if (source == "sale") facts.is_logged = true;
    if (source == "charging") facts.is_charge_requested = true;
    if (source == "told" && fields >> word) facts.told.insert(word);
    if (source == "ledger" && fields >> facts.charges >> word) facts.is_settled = word == "settled";
    if (source == "store") fields >> facts.holder;
  }

  for (const auto& [order, facts] : orders) seats[hall_seat_of(order)].orders.push_back(facts);
  return seats;
}

/// Checks the orders for one seat against rules 8k.1 to 8k.4.
inline std::set<std::string> find_discrepancies(const std::vector<OrderFacts>& orders) {
  std::set<std::string> found;
  if (std::ranges::count_if(orders, &OrderFacts::has_bought) > 1) found.insert("soldTwice");

  for (const OrderFacts& facts : orders) {
    if (facts.charges > 1) found.insert("chargedTwice");
    if (facts.is_sale() && facts.charges == 0) found.insert("uncharged");

    const bool was_turned_away = facts.told.contains("sold-out");
    if (was_turned_away && facts.charges > 0) found.insert("paidForNothing");
    if (facts.holder.empty()) continue;

    if (facts.has_bought() && facts.holder != "this-order") found.insert("notInStore");
    if (was_turned_away && facts.holder != "another-order") found.insert("falselySoldOut");
  }
  return found;
}

inline nlohmann::json reconcile_section(const mapreduce::Values& values) {
  std::map<std::string, std::uint64_t> counts;
  std::vector<WrongSeat> wrong_seats;
  for (const auto& [seat, seat_facts] : join(values)) {
    if (seat_facts.is_unpaid()) ++counts["unpaid"];

    const std::vector<OrderFacts>& orders = seat_facts.orders;
    for (const OrderFacts& facts : orders) {
      if (!facts.has_bought()) continue;  // any charge belongs to the next report
      counts["charges"] += facts.charges;
      ++counts[facts.kind()];
    }

    const std::set<std::string> discrepancies = find_discrepancies(orders);
    for (const std::string& discrepancy : discrepancies) ++counts[discrepancy];
    if (!discrepancies.empty()) wrong_seats.push_back({seat, discrepancies, orders});
  }
  return {{"counts", counts}, {"wrongSeats", wrong_seats}};
}

inline nlohmann::json reduce_key(std::string_view key, const mapreduce::Values& values) {
  if (key.starts_with("log ")) return count_records(values);
  if (key.starts_with("section ")) return reconcile_section(values);

  std::uint64_t lines = 0;
  while (values()) ++lines;
  return {{"counts", {{key, lines}}}};
}

inline mapreduce::Job job() {
  const auto map = [](std::string_view lines, const mapreduce::Emit& emit) {
    std::istringstream input{std::string(lines)};
    for (std::string line; std::getline(input, line);) map_line(line, emit);
  };
  const auto reduce = [](std::string_view key, const mapreduce::Values& values,
                         const mapreduce::Emit& emit) {
    emit(key, reduce_key(key, values).dump());
  };
  return {.map = map, .reduce = reduce};
}

}  // namespace octet::service::app::books
