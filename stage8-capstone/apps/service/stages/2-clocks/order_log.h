#pragma once

#include <asio/io_context.hpp>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "runtime/clock.h"
#include "stage8-capstone/apps/service/stages/1-sockets/log_shipper.h"
#include "stage8-capstone/apps/service/stages/2-clocks/hybrid_clock.h"
#include "stage8-capstone/apps/service/stages/2-clocks/log_record.h"
#include "stage8-capstone/apps/service/web/fields.h"

namespace octet::service::app {

struct OrderLogOptions {
  std::string server = {};
  std::vector<net::Address> collectors = {};  // each receives every record; none disables the log
  std::string secret = {};
  Stamper stamper = {};      // empty for no timestamps
  std::int64_t skew_ms = 0;  // added to the wall clock, to imitate a separate machine
};

/// Records what one server does with each order. The student's hybrid clock stamps the records,
/// and the server attaches latest() to the messages that it sends. A record's timestamp is thus
/// greater than those of the server's earlier records and messages. We check that for each record,
/// and mark the exceptions, which arise if the clock is wrong or a wall clock has jumped.
class OrderLog {
 public:
  OrderLog(asio::io_context& io, const OrderLogOptions& options);

  /// Logs an event without waiting for a collector, and returns the record.
  LogRecord record(OrderEvent event, std::uint64_t order);

  /// The timestamp for an outgoing message.
  Timestamp latest() const { return latest_; }
  void add_timestamp(HeaderList& headers) const;

  /// Notes the timestamp of an incoming message, which the next record will follow.
  void observe(const Timestamp& timestamp);
  void observe(const HeaderList& headers);

  /// Whether every collector that responds has acknowledged all records, and at least one has.
  bool is_shipped() const;

  /// Describe what is wrong, or return an empty string.
  std::string skew_problem() const;
  std::string clock_problem() const;
  std::string shipping_problem() const;

 private:
  std::int64_t wall_us() const;
  void stamp(LogRecord& record);
  bool has_recent_rejection() const;

  OrderLogOptions options_;
  std::uint32_t run_;
  std::uint64_t last_sequence_ = 0;
  std::list<LogShipper> shippers_;

  Timestamp latest_;                   // the highest in any record or message
  std::optional<Timestamp> received_;  // the highest in a message since the latest record

  std::optional<Clock::time_point> rejected_at_;  // when a message was last too far ahead
  bool has_gone_backward_ = false;                // the clock has issued a timestamp out of order
};

}  // namespace octet::service::app
