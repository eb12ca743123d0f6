#include "stage8-capstone/apps/service/dashboard/latest_purchase.h"

#include <asio/co_spawn.hpp>
#include <chrono>
#include <sstream>
#include <vector>

#include "runtime/tcp/spawn.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"

namespace octet::service::app {
namespace {

constexpr Clock::duration tail_interval = std::chrono::seconds(1);
constexpr std::size_t tail_bytes = 16 << 10;  // several seconds' worth, even in a spike

/// How long a purchase is shown before one by the crowd may replace it.
constexpr Clock::duration crowd_display_time = std::chrono::seconds(8);
constexpr Clock::duration person_display_time = std::chrono::seconds(60);

}  // namespace

LatestPurchase::LatestPurchase(asio::io_context& io, const Fleet& fleet) : fleet_(fleet) {
  for (const auto& collector : fleet.tier("collectors")) {
    collectors_.emplace_back(collector->address(), fleet.config().secret);
  }
  if (!collectors_.empty()) asio::co_spawn(io, watch(), tcp::rethrow);
}

nlohmann::json LatestPurchase::state(std::optional<std::uint32_t> viewer) const {
  if (order_ == 0 || hall_ != fleet_.hall_id()) return nullptr;

  nlohmann::json records = nlohmann::json::array();
  for (const auto& [line, record] : records_) {
    records.push_back({{"server", record.server},
                       {"event", name_of(record.event)},
                       {"wallUs", record.wall_us},
                       {"timeUs", record.timestamp.time_us},
                       {"counter", record.timestamp.counter},
                       {"mightBeMisordered", record.might_be_misordered}});
  }

  const char* const other_buyer = is_by_person(order_) ? "person" : "crowd";
  return {{"section", section_of(order_)},
          {"seat", seat_of(order_)},
          {"buyer", customer_of(order_) == viewer ? "you" : other_buyer},
          {"records", records}};
}

/// Every collector receives all records, so we stay with one until it fails.
asio::awaitable<void> LatestPurchase::watch() {
  for (;;) {
    co_await wait_for(tail_interval);

    if (hall_ != fleet_.hall_id()) order_ = 0;
    hall_ = fleet_.hall_id();

    if (const auto lines = co_await collectors_.front().read(tail_bytes)) {
      read(*lines);
    } else {
      collectors_.splice(collectors_.end(), collectors_, collectors_.begin());
    }
  }
}

void LatestPurchase::read(const std::string& lines) {
  std::vector<LogRecord> tail;
  std::istringstream input(lines);
  for (std::string line; std::getline(input, line);) {
    if (const std::optional<LogRecord> record = parse_log_record(line)) tail.push_back(*record);
  }

  std::uint64_t newest = 0;
  for (const LogRecord& record : tail) {
    if (record.event != OrderEvent::confirmed) continue;
    if (newest == 0 || is_by_person(record.order) || !is_by_person(newest)) newest = record.order;
  }
  if (newest != 0) consider(newest);

  // Each server ships its records separately, so some can arrive after the confirmation.
  for (const LogRecord& record : tail) {
    if (record.order == order_) records_[to_line(record)] = record;
  }
}

void LatestPurchase::consider(std::uint64_t order) {
  const auto display_time = is_by_person(order_) ? person_display_time : crowd_display_time;
  const bool may_replace =
      order_ == 0 || is_by_person(order) || Clock::now() - chosen_at_ > display_time;
  if (order == order_ || !may_replace) return;

  order_ = order;
  chosen_at_ = Clock::now();
  records_.clear();
}

/// The crowd never buys in section 0.
bool LatestPurchase::is_by_person(std::uint64_t order) const {
  return section_of(order) == 0 || customer_of(order) == latest_viewer_;
}

}  // namespace octet::service::app
