#include <fmt/format.h>

#include <cstdint>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage2-clocks-rpc/clocks/execution.h"
#include "graders/stage2-clocks-rpc/clocks/hybrid_process.h"
#include "testing/random.h"

/// Tests of hybrid logical clocks that exchange messages.
namespace octet::clocks::grader {
namespace {

using grading::log_step;

constexpr std::int64_t two_to_the_32 = std::int64_t{1} << 32;

/// Checks that a clock accepts a message exactly `max_ahead_us` ahead, and none beyond that.
void expect_limit(std::int64_t max_ahead_us) {
  log_step(fmt::format("--- the limit is {} us", max_ahead_us));
  HybridProcess process({.max_ahead_us = max_ahead_us});
  process.receive({base_time_us() + max_ahead_us, 0}, base_time_us());
  process.expect_refused({base_time_us() + max_ahead_us + 1, 0}, base_time_us());
  process.expect_refused({base_time_us() + max_ahead_us + hour_us, 7}, base_time_us());
  process.expect_refused({base_time_us() + two_to_the_32 + 1, 0}, base_time_us());
  process.tick(base_time_us());

  log_step(
      "the physical clock steps back; the limit is measured from that clock, not from the last "
      "timestamp");
  process.expect_refused({base_time_us() + max_ahead_us, 0}, base_time_us() - 1);
  process.receive({base_time_us() - 1, 0}, base_time_us() - 1);

  log_step("the first event is a receive");
  HybridProcess fresh({.max_ahead_us = max_ahead_us});
  fresh.receive({base_time_us(), 0}, base_time_us());
}

/// Runs the same events on two clocks, one of which also receives messages that it must reject, and
/// expects identical timestamps.
void expect_no_trace_of_refused(Random& random) {
  constexpr std::int64_t limit = 7;
  log_step("--- two processes run the same events, but one also gets messages from too far ahead");
  HybridProcess one({.max_ahead_us = limit});
  HybridProcess same({.max_ahead_us = limit});
  same.set_logging(HybridProcess::LogLevel::failures);

  const auto near_base_time = [&] {
    return base_time_us() + static_cast<std::int64_t>(random.below(limit));
  };
  const std::vector<std::uint16_t> counters = {0, 1, 2, 3, UINT16_MAX - 1, UINT16_MAX};
  const auto counter = [&] { return counters[random.below(counters.size())]; };

  for (int i = 0; i < 6; ++i) {
    const std::int64_t then = near_base_time();
    one.expect_refused({then + limit + 1, counter()}, then);

    const std::int64_t now = near_base_time();
    const HybridTimestamp message{near_base_time(), counter()};
    const bool receives = random.below(2) == 0;
    const HybridTimestamp with = receives ? one.receive(message, now) : one.tick(now);
    const HybridTimestamp without = receives ? same.receive(message, now) : same.tick(now);

    if (with == without) continue;
    grading::fail("a rejected message must not change later timestamps" + cite("2a.9") +
                  ", but with it the timestamp is " + text(with) + " and without it " +
                  text(without));
  }
}

GRADED_TEST(
    Hybrid, OnlyTheFarFutureIsRefused, 1,
    "a message is rejected if and only if its timestamp is too far ahead of the physical clock" +
        cite("2a.9")) {
  for (const std::int64_t limit : {std::int64_t{500'000}, std::int64_t{0}, second_us * 20}) {
    expect_limit(limit);
  }

  log_step("--- without a limit");
  HybridProcess open({.max_ahead_us = INT64_MAX});
  open.receive({base_time_us() + 1000 * hour_us, 0}, base_time_us());

  log_step("--- messages of any age");
  HybridProcess process;
  process.tick(base_time_us());
  for (const std::int64_t age :
       {std::int64_t{1}, second_us, hour_us, 24 * hour_us, base_time_us()}) {
    process.receive({base_time_us() - age, 0}, base_time_us());
  }
}

GRADED_TEST(Hybrid, ARejectedMessageChangesNothing, 1,
            "a rejected message has no effect on later timestamps" + cite("2a.9")) {
  Random random(grading::seed(), "refused messages");
  for (int i = 0; i < 200; ++i) expect_no_trace_of_refused(random);
}

/// Describes the first timestamp that breaks causal order or strays from its physical clock, or
/// returns an empty string.
std::string find_violation(const Execution& execution,
                           const std::vector<HybridTimestamp>& timestamps) {
  const auto pasts = causal_pasts(execution);
  for (std::size_t i = 0; i < timestamps.size(); ++i) {
    for (std::size_t j = 0; j < timestamps.size(); ++j) {
      if (!pasts[j].contains(i) || timestamps[i] < timestamps[j]) continue;
      return fmt::format(
          "{} happened before {}, so its timestamp must be smaller, but {} is not below {}",
          name_of(execution, i), name_of(execution, j), text(timestamps[i]), text(timestamps[j]));
    }

    const std::int64_t ahead = timestamps[i].time_us - execution[i].clock_us;
    if (ahead < 0) {
      return fmt::format(
          "the time of {} must not be below the physical time, but it is {} us below",
          name_of(execution, i), -ahead);
    }
    if (ahead > max_skew_us) {
      return fmt::format(
          "the timestamp of {} must be at most {} us (the maximum clock skew) ahead of the "
          "physical time, but it is {} us ahead",
          name_of(execution, i), max_skew_us, ahead);
    }
  }
  return {};
}

CheckResult check_hybrid(const Execution& execution) {
  bool refused = false;
  const HybridConfig config{.max_ahead_us = max_skew_us};
  const auto timestamps = timestamps_of<HybridTimestamp>(
      execution, [&](NodeId) { return make_hybrid_clock(config); },
      [&](AnyHybridClock& clock, const Event& event, const HybridTimestamp* message) {
        if (message == nullptr) return clock.tick(event.clock_us);
        const auto timestamp = clock.receive(*message, event.clock_us);
        refused = refused || !timestamp;
        return timestamp.value_or(HybridTimestamp());
      });

  CheckResult result;
  for (std::size_t i = 0; i < timestamps.size(); ++i) {
    result.timestamps.push_back(fmt::format("{}, at physical time {}", text(timestamps[i]),
                                            time_text(execution[i].clock_us)));
  }
  result.violation = refused ? "a message within the limit must be accepted, but it was rejected"
                             : find_violation(execution, timestamps);
  return result;
}

GRADED_TEST(Hybrid, ClockCondition, 1,
            "if a happened before b, then a has the smaller timestamp, and timestamps stay close "
            "to the clocks" +
                cite("2a.5", "2a.6")) {
  expect_sound_in_random_executions(check_hybrid);
}

}  // namespace
}  // namespace octet::clocks::grader
