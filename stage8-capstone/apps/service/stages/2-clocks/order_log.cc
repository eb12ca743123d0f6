#include "stage8-capstone/apps/service/stages/2-clocks/order_log.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <random>
#include <sstream>
#include <utility>

#include "runtime/codec/bytes.h"

namespace octet::service::app {

OrderLog::OrderLog(asio::io_context& io, const OrderLogOptions& options)
    : io_(io),
      options_(options),
      run_(std::random_device()()),
      clock_(io, options.collectors.empty() ? "" : options.clock, "the clock (2a)",
             {.on_start = [this] { clock_.send(encode(issued_)); },
              .on_packet = std::bind_front(&OrderLog::on_stamped, this),
              .on_end = [this] { ship_unstamped(); }}) {
  for (const net::Address& collector : options.collectors) {
    shippers_.emplace_back(io, collector, options.secret);
  }
}

asio::awaitable<void> OrderLog::record(OrderEvent event, std::uint64_t order) {
  LogRecord record{.server = options_.server,
                   .run = run_,
                   .sequence = ++last_sequence_,
                   .wall_us = wall_us(),
                   .event = event,
                   .order = order};

  StampEvent request{.sequence = record.sequence, .wall_us = record.wall_us, .received = {}};
  if (has_new_message_) request.received = observed_;
  if (!clock_.send(encode(request))) {
    ship(record);
    co_return;
  }
  has_new_message_ = false;

  // The clock responds in order, so if its oldest request is late, this one will be as well.
  record.is_late = !unstamped_.empty() && unstamped_.begin()->second.record.is_late;
  const auto deadline = std::make_shared<Timer>(io_, max_wait);
  unstamped_.emplace(record.sequence, Unstamped{record, deadline});
  if (record.is_late) co_return;

  asio::error_code canceled;
  co_await deadline->async_wait(asio::redirect_error(asio::use_awaitable, canceled));
  const auto waiting = unstamped_.find(record.sequence);
  if (waiting != unstamped_.end()) waiting->second.record.is_late = true;
}

Timestamp OrderLog::latest() const {
  return std::max(issued_, observed_);
}

void OrderLog::add_timestamp(HeaderList& headers) const {
  const Timestamp timestamp = latest();
  if (timestamp == Timestamp()) return;
  headers.emplace_back(timestamp_header,
                       fmt::format("{} {}", timestamp.time_us, timestamp.counter));
}

void OrderLog::observe(const Timestamp& timestamp) {
  // Passing on an absurd timestamp would make every clock reject our messages.
  if (timestamp <= observed_ || timestamp.time_us > wall_us() + max_clock_skew_us) return;
  observed_ = timestamp;
  has_new_message_ = true;
}

void OrderLog::observe(const HeaderList& headers) {
  Timestamp timestamp;
  std::istringstream value(find_header(headers, timestamp_header).value_or(""));
  if (value >> timestamp.time_us >> timestamp.counter) observe(timestamp);
}

std::string OrderLog::shipping_problem() const {
  if (shippers_.empty() || !std::ranges::all_of(shippers_, &LogShipper::is_failing)) return "";
  return "no log collector (1a) acknowledges the records";
}

std::int64_t OrderLog::wall_us() const {
  const auto now = std::chrono::system_clock::now() + std::chrono::milliseconds(options_.skew_ms);
  return std::chrono::floor<std::chrono::microseconds>(now.time_since_epoch()).count();
}

void OrderLog::on_stamped(const std::string& packet) {
  EventStamped reply;
  if (!codec::try_decode(packet, reply) || !unstamped_.contains(reply.sequence)) return;
  issued_ = reply.timestamp;

  Unstamped waiting = std::move(unstamped_.extract(reply.sequence).mapped());
  waiting.record.timestamp = reply.timestamp;
  ship(waiting.record);
  waiting.deadline->cancel();
}

/// A record without a timestamp is still good enough for the books.
void OrderLog::ship_unstamped() {
  for (const auto& [sequence, waiting] : std::exchange(unstamped_, {})) {
    ship(waiting.record);
    waiting.deadline->cancel();
  }
  has_new_message_ = true;  // the next clock has to learn what this one had received
}

void OrderLog::ship(const LogRecord& record) {
  for (LogShipper& shipper : shippers_) shipper.ship(to_line(record));
}

}  // namespace octet::service::app
