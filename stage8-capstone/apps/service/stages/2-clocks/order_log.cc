#include "stage8-capstone/apps/service/stages/2-clocks/order_log.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <random>
#include <sstream>
#include <utility>

namespace octet::service::app {
namespace {

/// Any record might be the effect of a rejected message until that message's order is over, which
/// takes only a few seconds.
constexpr std::chrono::seconds rejection_effect(10);

}  // namespace

OrderLog::OrderLog(asio::io_context& io, const OrderLogOptions& options)
    : options_(options), run_(std::random_device()()) {
  for (const net::Address& collector : options.collectors) {
    shippers_.emplace_back(io, collector, options.secret);
  }
}

LogRecord OrderLog::record(OrderEvent event, std::uint64_t order) {
  LogRecord record{.server = options_.server,
                   .run = run_,
                   .sequence = ++last_sequence_,
                   .wall_us = wall_us(),
                   .event = event,
                   .order = order};
  if (options_.stamper) stamp(record);

  for (LogShipper& shipper : shippers_) shipper.ship(to_line(record));
  return record;
}

void OrderLog::stamp(LogRecord& record) {
  record.timestamp = options_.stamper(record.wall_us, std::exchange(received_, std::nullopt));

  const bool is_backward = record.timestamp <= latest_;
  record.might_be_misordered = is_backward || has_recent_rejection();
  if (is_backward) has_gone_backward_ = true;

  latest_ = std::max(latest_, record.timestamp);
}

void OrderLog::add_timestamp(HeaderList& headers) const {
  if (latest_ == Timestamp()) return;
  headers.emplace_back(timestamp_header, fmt::format("{} {}", latest_.time_us, latest_.counter));
}

void OrderLog::observe(const Timestamp& timestamp) {
  if (timestamp <= latest_) return;

  // Passing on an absurd timestamp would make every clock reject our messages.
  if (timestamp.time_us > wall_us() + max_clock_skew_us) {
    rejected_at_ = Clock::now();
    return;
  }

  latest_ = timestamp;
  received_ = timestamp;
}

void OrderLog::observe(const HeaderList& headers) {
  Timestamp timestamp;
  std::istringstream value(find_header(headers, timestamp_header).value_or(""));
  if (value >> timestamp.time_us >> timestamp.counter) observe(timestamp);
}

bool OrderLog::is_shipped() const {
  const auto is_settled = [](const LogShipper& each) {
    return each.is_idle() || each.is_failing();
  };
  return shippers_.empty() || (std::ranges::all_of(shippers_, is_settled) &&
                               std::ranges::any_of(shippers_, &LogShipper::is_idle));
}

std::string OrderLog::skew_problem() const {
  if (!has_recent_rejection()) return "";
  return fmt::format(
      "records might be out of order, because timestamps arrive more than {} seconds ahead of the "
      "wall clock; has a clock jumped?",
      max_clock_skew_us / 1'000'000);
}

std::string OrderLog::clock_problem() const {
  if (!has_gone_backward_) return "";
  return "the hybrid clock (2a) has issued a timestamp that doesn't follow an earlier record or "
         "message";
}

std::string OrderLog::shipping_problem() const {
  if (shippers_.empty() || !std::ranges::all_of(shippers_, &LogShipper::is_failing)) return "";
  return "no log collector (1a) acknowledges the records";
}

std::int64_t OrderLog::wall_us() const {
  const auto now = std::chrono::system_clock::now() + std::chrono::milliseconds(options_.skew_ms);
  return std::chrono::floor<std::chrono::microseconds>(now.time_since_epoch()).count();
}

bool OrderLog::has_recent_rejection() const {
  return rejected_at_ && Clock::now() < *rejected_at_ + rejection_effect;
}

}  // namespace octet::service::app
