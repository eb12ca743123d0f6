#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>
#include <string>

#include "stage6-mapreduce/api/mapreduce.h"
#include "stage8-capstone/apps/service/stages/2-clocks/log_record.h"
#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"

/// The MapReduce job that closes the books. Its input consists of log records, in any order and
/// with duplicates, and of the payment provider's ledger:
///
///     ledger ORDER CHARGES settled    the charge is old enough to have been logged
///     ledger ORDER CHARGES recent     its log record may still be on its way
///
/// Keying both kinds of line by section makes each reduce call a *join* of the two sources. Every
/// output value is a JSON object of counts, which can be added up.
namespace octet::service::app::books {

inline void map_line(const std::string& line, const mapreduce::Emit& emit) {
  const auto section_key = [](std::uint64_t order) {
    return "section " + std::to_string(section_of(order));
  };

  if (const std::optional<LogRecord> record = parse_log_record(line)) {
    emit("log " + record->server + " " + std::to_string(record->run),
         std::to_string(record->sequence));

    const bool is_sale =
        record->event == OrderEvent::charged || record->event == OrderEvent::confirmed;
    if (is_sale) emit(section_key(record->order), "sale " + std::to_string(record->order));
    return;
  }

  std::string source;
  std::uint64_t order = 0;
  if (std::istringstream(line) >> source >> order && source == "ledger") {
    emit(section_key(order), line);
  } else {
    emit("damaged", "");
  }
}

/// Since a server numbers its records from 1, every missing number is a lost record.
inline nlohmann::json count_records(const mapreduce::Values& sequence_numbers) {
  std::set<std::uint64_t> seen;
  while (const auto number = sequence_numbers()) seen.insert(std::stoull(std::string(*number)));

  return {{"records", seen.size()}, {"lost", *seen.rbegin() - seen.size()}};
}

/// What the logs and the ledger say about one order.
struct OrderFacts {
  bool is_logged = false;
  bool is_settled = false;
  std::uint64_t charges = 0;
};

inline std::map<std::uint64_t, OrderFacts> join_orders(const mapreduce::Values& values) {
  std::map<std::uint64_t, OrderFacts> orders;
  while (const auto value = values()) {
    std::istringstream fields{std::string(*value)};
    std::string source;
    std::uint64_t order = 0;
    fields >> source >> order;

    OrderFacts& facts = orders[order];
    if (source == "sale") {
      facts.is_logged = true;
    } else {
      std::string age;
      fields >> facts.charges >> age;
      facts.is_settled = age == "settled";
    }
  }
  return orders;
}

inline nlohmann::json reconcile_section(const mapreduce::Values& values) {
  std::map<std::string, std::uint64_t> counts;
  std::set<std::uint32_t> seats;
  for (const auto& [order, facts] : join_orders(values)) {
    if (!facts.is_logged && !facts.is_settled) continue;  // it belongs to the next report

    counts["charges"] += facts.charges;
    ++counts[facts.is_logged ? "sales" : "unlogged"];
    if (facts.charges == 0) ++counts["unpaid"];
    if (facts.charges > 1) ++counts["chargedTwice"];
    if (!seats.insert(seat_of(order)).second) ++counts["soldTwice"];
  }
  return counts;
}

inline nlohmann::json reduce_key(std::string_view key, const mapreduce::Values& values) {
  if (key.starts_with("log ")) return count_records(values);
  if (key.starts_with("section ")) return reconcile_section(values);

  std::uint64_t lines = 0;
  while (values()) ++lines;
  return {{"damaged", lines}};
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
