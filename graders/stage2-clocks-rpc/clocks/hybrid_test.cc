
#include <cstdint>
#include <vector>

#include "graders/harness/cost.h"
#include "graders/harness/graded_test.h"
#include "graders/stage2-clocks-rpc/clocks/hybrid_process.h"

/// Tests of a single process's hybrid logical clock.
namespace octet::clocks::grader {
namespace {

using grading::fail;
using grading::log_step;

using LogLevel = HybridProcess::LogLevel;

constexpr std::uint16_t max_counter = UINT16_MAX;

void expect_physical(const HybridTimestamp& timestamp, std::int64_t now_us) {
  if (timestamp == HybridTimestamp{.time_us = now_us, .counter = 0}) return;
  fail(
      "the timestamp must be the physical time with counter 0, since that is ahead of every known "
      "timestamp" +
      cite("2a.7") + ", but it is " + text(timestamp));
}

GRADED_TEST(Hybrid, TimestampsFollowThePhysicalClock, 1,
            "when the physical time is ahead, the timestamp is that time with counter 0" +
                cite("2a.7")) {
  HybridProcess process;
  expect_physical(process.tick(base_time_us()), base_time_us());

  log_step("--- the physical clock stands still, then continues");
  for (int i = 0; i < 3; ++i) process.tick(base_time_us());
  expect_physical(process.tick(base_time_us() + 1), base_time_us() + 1);

  log_step(
      "--- an old message, and one newer than the last timestamp but older than the physical time");
  expect_physical(process.receive({base_time_us() - 5, 3}, base_time_us() + 10),
                  base_time_us() + 10);
  expect_physical(process.receive({base_time_us() + 12, 3}, base_time_us() + 20),
                  base_time_us() + 20);

  log_step("--- a message is ahead of the physical time, which then catches up");
  process.receive({base_time_us() + 40, 8}, base_time_us() + 30);
  process.tick(base_time_us() + 40);
  expect_physical(process.tick(base_time_us() + 41), base_time_us() + 41);
}

/// Returns a process that has ticked 1 + `more_events` times at `time_us`.
HybridProcess process_at(std::int64_t time_us, int more_events,
                         LogLevel log_level = LogLevel::every_event) {
  HybridProcess process;
  process.set_logging(log_level);
  for (int i = 0; i <= more_events; ++i) process.tick(time_us);
  return process;
}

struct ReceiveCase {
  int own_counter;  // the receiver's counter, at the base time
  HybridTimestamp message;
  std::int64_t now_us;
};

void receive_then_tick(const ReceiveCase& at, LogLevel log_level) {
  HybridProcess process = process_at(base_time_us(), at.own_counter, log_level);
  process.receive(at.message, at.now_us);
  process.tick(at.now_us);
}

/// Runs a case silently and repeats it with logging on failure, so that the counterexample omits
/// the passing cases.
void expect_sound_receive(const ReceiveCase& at) {
  try {
    receive_then_tick(at, LogLevel::nothing);
  } catch (const grading::Failed&) {
    receive_then_tick(at, LogLevel::every_event);
    throw;  // in case the rerun passed
  }
}

/// Receives messages with these counters, in every order of the three times involved.
void expect_sound_receives(const std::vector<std::uint16_t>& counters) {
  for (const int own_counter : {0, 5, 9}) {
    for (const std::int64_t message_offset_us : {-1000, -1, 0, 1, 1000}) {
      for (const std::uint16_t counter : counters) {
        for (const std::int64_t now_offset_us : {-2000, -1000, -1, 0, 1, 999, 1000, 1001, 5000}) {
          expect_sound_receive({.own_counter = own_counter,
                                .message = {base_time_us() + message_offset_us, counter},
                                .now_us = base_time_us() + now_offset_us});
        }
      }
    }
  }
}

GRADED_TEST(Hybrid, AReceiveComesAfterItsSend, 1,
            "the timestamp of a receive is greater than both the message's timestamp and the "
            "previous one of its process" +
                cite("2a.5")) {
  expect_sound_receives({0, 4, 5, 6, 9, 10, 60'000});
}

GRADED_TEST(Hybrid, TheCounterResets, 1,
            "the counter returns to 0 each time the physical time moves ahead" + cite("2a.7")) {
  HybridProcess process;
  process.set_logging(LogLevel::failures);
  log_step("one event in each microsecond; every third one receives an older message");
  for (std::int64_t now = base_time_us(); now < base_time_us() + 70'000; ++now) {
    const bool receives = now % 3 == 0;
    expect_physical(receives ? process.receive({now - 7, 9}, now) : process.tick(now), now);
  }

  log_step("three events in each microsecond");
  for (std::int64_t now = base_time_us() + second_us; now < base_time_us() + second_us + 30'000;
       ++now) {
    expect_physical(process.tick(now), now);
    process.receive({now, 0}, now);
    process.tick(now);
  }
}

GRADED_TEST(Hybrid, DriftIsBounded, 1,
            "timestamps stay close to the physical time, even after 100,000 events at one instant" +
                cite("2a.6")) {
  // At one microsecond per thousand events (2a.8), these events cause half as much drift.
  constexpr std::int64_t max_drift_us = 200;

  log_step("the physical clock shows the same time for 100,000 events");
  HybridProcess process;
  process.set_logging(LogLevel::failures);
  for (int i = 0; i < 100'000; ++i) process.tick(base_time_us());
  expect_physical(process.tick(base_time_us() + max_drift_us), base_time_us() + max_drift_us);

  log_step(
      "two processes pass a message back and forth 100,000 times, while their physical clocks "
      "stand still");
  HybridProcess left;
  HybridProcess right;
  left.set_logging(LogLevel::failures);
  right.set_logging(LogLevel::failures);

  HybridTimestamp message = left.tick(base_time_us());
  for (int i = 0; i < 50'000; ++i) {
    message = left.receive(right.receive(message, base_time_us()), base_time_us());
  }
  EXPECT_LE(message.time_us, base_time_us() + max_drift_us)
      << "a timestamp must stay close to the physical time, however many messages are exchanged"
      << cite("2a.6");
}

GRADED_TEST(Hybrid, TheCounterNeverWraps, 1,
            "timestamps still increase when the counter has reached its largest value" +
                cite("2a.8")) {
  expect_sound_receives({max_counter});

  const std::uint16_t below_max = max_counter - 1;
  for (const std::uint16_t counter : {below_max, max_counter}) {
    for (const std::int64_t offset_us : {-5, 0}) {
      log_step("--- the message's counter is at or near its maximum");
      HybridProcess process;
      process.receive({base_time_us(), counter}, base_time_us() + offset_us);
      for (int i = 0; i < 3; ++i) process.tick(base_time_us() + offset_us);

      log_step("--- the receiver's counter is at or near its maximum");
      HybridProcess other;
      other.receive({base_time_us(), counter}, base_time_us() + offset_us);
      for (int i = 0; i < 3; ++i)
        other.receive({base_time_us() - 100, 7}, base_time_us() + offset_us);

      log_step("--- both counters are at or near their maximum");
      HybridProcess both;
      both.receive({base_time_us(), counter}, base_time_us() + offset_us);
      both.receive({base_time_us(), counter}, base_time_us() + offset_us);
      both.receive({base_time_us(), max_counter}, base_time_us() + offset_us);
    }
  }

  log_step("--- 140,000 events while the physical time stands still");
  HybridProcess busy;
  busy.set_logging(LogLevel::failures);
  for (int i = 0; i < 140'000; ++i) busy.tick(base_time_us());
  grading::log_cost("drift_us", busy.tick(base_time_us()).time_us - base_time_us());
}

GRADED_TEST(Hybrid, TimestampsSurviveClockSteps, 1,
            "timestamps never decrease when the physical clock steps by an hour, and follow it "
            "again later" +
                cite("2a.6", "2a.8")) {
  log_step("--- the physical clock jumps back an hour");
  HybridProcess process;
  process.tick(base_time_us());
  for (int i = 0; i < 5; ++i) process.tick(base_time_us() - hour_us + i);
  process.receive({base_time_us() - hour_us + 7, 3}, base_time_us() - hour_us + 7);
  process.receive({base_time_us() - hour_us + 9, 3}, base_time_us() - hour_us + 8);
  process.tick(base_time_us() - 1);
  expect_physical(process.tick(base_time_us() + 1), base_time_us() + 1);

  log_step("--- the physical clock jumps ahead an hour, and back again");
  expect_physical(process.tick(base_time_us() + hour_us), base_time_us() + hour_us);
  process.tick(base_time_us() + 2);
  process.receive({base_time_us() + 2, 0}, base_time_us() + 3);
  process.receive({base_time_us() - hour_us, 0}, base_time_us() + 4);
  process.tick(base_time_us() + hour_us);
  expect_physical(process.tick(base_time_us() + hour_us + 1), base_time_us() + hour_us + 1);
}

GRADED_TEST(Hybrid, TimestampsSurviveARestart, 1,
            "after a restart, timestamps keep increasing, regardless of the physical clock" +
                cite("2a.8")) {
  for (const std::int64_t now :
       {base_time_us() - hour_us, base_time_us() - 1, base_time_us(), base_time_us() + 1}) {
    log_step("--- a step after the restart");
    HybridProcess process = process_at(base_time_us(), /*more_events=*/3);
    process.restart();
    process.tick(now);

    log_step("--- another restart, then a message arrives");
    process.restart();
    process.receive({now - 10, 1}, now);
    process.tick(now);
  }

  log_step("--- the counter was full");
  HybridProcess process({}, {base_time_us(), max_counter});
  process.tick(base_time_us() - 1);

  log_step("--- the last timestamp is a day ahead, further than any message is allowed to be");
  HybridProcess late({}, {base_time_us() + 24 * hour_us, 0});
  late.tick(base_time_us());
  late.receive({base_time_us(), 9}, base_time_us());
}

}  // namespace
}  // namespace octet::clocks::grader
