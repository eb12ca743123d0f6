#include "stage8-capstone/apps/service/stages/2-clocks/order_log.h"

#include <gtest/gtest.h>

namespace octet::service::app {
namespace {

constexpr Timestamp far_future{.time_us = INT64_MAX};

/// A Lamport clock in the counter, which is enough to order events.
Stamper counting_stamper() {
  return [last = Timestamp()](std::int64_t, std::optional<Timestamp> received) mutable {
    last = std::max(last, received.value_or(last));
    ++last.counter;
    return last;
  };
}

TEST(OrderLog, ARecordFollowsTheMessagesBeforeIt) {
  asio::io_context io;
  OrderLog log(io, {.stamper = counting_stamper()});

  log.observe(Timestamp{.time_us = 5, .counter = 1});
  const LogRecord record = log.record(OrderEvent::forwarded, 1);

  EXPECT_EQ(record.timestamp, (Timestamp{.time_us = 5, .counter = 2}));
  EXPECT_FALSE(record.might_be_misordered);
  EXPECT_EQ(log.clock_problem(), "");
}

TEST(OrderLog, DoesNotPassOnAnAbsurdTimestamp) {
  asio::io_context io;
  OrderLog log(io, {});

  log.observe(Timestamp{.time_us = 5, .counter = 1});
  log.observe(far_future);

  EXPECT_EQ(log.latest(), (Timestamp{.time_us = 5, .counter = 1}));
}

TEST(OrderLog, MarksTheRecordsAfterARejectedMessage) {
  asio::io_context io;
  OrderLog log(io, {.stamper = counting_stamper()});

  log.observe(far_future);

  EXPECT_TRUE(log.record(OrderEvent::forwarded, 1).might_be_misordered);
  EXPECT_TRUE(log.record(OrderEvent::forwarded, 2).might_be_misordered);
  EXPECT_NE(log.skew_problem().find("has a clock jumped?"), std::string::npos);
}

TEST(OrderLog, MarksARecordThatTheClockStampsTooEarly) {
  asio::io_context io;
  const auto stuck_clock = [](std::int64_t, std::optional<Timestamp>) { return Timestamp{1, 0}; };
  OrderLog log(io, {.stamper = stuck_clock});

  log.observe(Timestamp{.time_us = 5});

  EXPECT_TRUE(log.record(OrderEvent::forwarded, 1).might_be_misordered);
  EXPECT_NE(log.clock_problem().find("(2a)"), std::string::npos);
}

}  // namespace
}  // namespace octet::service::app
