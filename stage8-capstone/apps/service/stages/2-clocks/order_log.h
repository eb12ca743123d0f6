#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <chrono>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "runtime/clock.h"
#include "stage8-capstone/apps/service/sidecar/sidecar.h"
#include "stage8-capstone/apps/service/stages/1-sockets/log_shipper.h"
#include "stage8-capstone/apps/service/stages/2-clocks/log_record.h"
#include "stage8-capstone/apps/service/web/fields.h"

namespace octet::service::app {

struct OrderLogOptions {
  std::string server = {};
  std::vector<net::Address> collectors = {};  // each receives every record; none disables the log
  std::string secret = {};
  std::string clock = {};    // the program of pieces/clock.cc, or empty for no timestamps
  std::int64_t skew_ms = 0;  // added to the wall clock, to imitate a separate machine
};

/// Records what one server does with each order. The student's hybrid clock stamps the records,
/// and the server attaches latest() to the messages that it sends. If one event happened before
/// another, its timestamp is thus smaller, unless its record is marked as late.
class OrderLog {
 public:
  /// The clock normally responds within a fraction of a millisecond. If it misses this deadline,
  /// we don't wait for it again until it has caught up.
  static constexpr Clock::duration max_wait = std::chrono::milliseconds(10);

  OrderLog(asio::io_context& io, const OrderLogOptions& options);

  /// Logs an event, and returns once latest() covers it. This never waits for a collector.
  asio::awaitable<void> record(OrderEvent event, std::uint64_t order);

  /// The timestamp for an outgoing message.
  Timestamp latest() const;
  void add_timestamp(HeaderList& headers) const;

  /// Notes the timestamp of an incoming message, which the next record will follow.
  void observe(const Timestamp& timestamp);
  void observe(const HeaderList& headers);

  /// Describe what is wrong, or return an empty string.
  const std::string& clock_problem() const { return clock_.problem(); }
  std::string shipping_problem() const;

 private:
  struct Unstamped {
    LogRecord record;
    std::shared_ptr<Timer> deadline;  // canceled when the timestamp arrives
  };

  std::int64_t wall_us() const;
  void on_stamped(const std::string& packet);
  void ship_unstamped();
  void ship(const LogRecord& record);

  asio::io_context& io_;
  OrderLogOptions options_;
  std::uint32_t run_;
  std::uint64_t last_sequence_ = 0;

  Timestamp issued_;                              // for the latest record
  Timestamp observed_;                            // the highest in any message
  bool has_new_message_ = false;                  // since the latest record
  std::map<std::uint64_t, Unstamped> unstamped_;  // waiting for the clock, by sequence number

  std::list<LogShipper> shippers_;
  Sidecar clock_;
};

}  // namespace octet::service::app
