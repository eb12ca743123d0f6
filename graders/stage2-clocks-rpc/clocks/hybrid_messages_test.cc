#include <fmt/format.h>

#include <cstdint>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage2-clocks-rpc/clocks/execution.h"
#include "graders/stage2-clocks-rpc/clocks/hybrid_process.h"

/// Hybrid clocks and the messages between them.
namespace octet::clocks::trial {
namespace {

using grading::tell;

constexpr std::int64_t two_to_the_32 = std::int64_t{1} << 32;

void expect_limit(std::int64_t max_ahead_us) {
  tell(fmt::format("--- the limit is {} us", max_ahead_us));
  HybridProcess process({.max_ahead_us = max_ahead_us});
  process.receive({noon_us + max_ahead_us, 0}, noon_us);
  process.expect_refused({noon_us + max_ahead_us + 1, 0}, noon_us);
  process.expect_refused({noon_us + max_ahead_us + hour_us, 7}, noon_us);
  process.expect_refused({noon_us + two_to_the_32 + 1, 0}, noon_us);
  process.tick(noon_us);
  tell("the physical clock steps back: the limit follows it, not the last stamp");
  process.expect_refused({noon_us + max_ahead_us, 0}, noon_us - 1);
  process.receive({noon_us - 1, 0}, noon_us - 1);
  tell("the first event is a receive");
  HybridProcess fresh({.max_ahead_us = max_ahead_us});
  fresh.receive({noon_us, 0}, noon_us);
}

/// Two processes do the same, but one of them also gets messages that it must refuse.
void expect_no_trace_of_refused() {
  HybridProcess one;
  HybridProcess same;
  const auto expect_same = [](const HybridStamp& left, const HybridStamp& right) {
    EXPECT_EQ(left, right)
        << "a refused message must not change later stamps, but with it the stamp is " << text(left)
        << " and without it " << text(right);
  };
  tell("--- two processes do the same, but one also gets messages that are too far ahead");
  one.expect_refused({noon_us + hour_us, 40}, noon_us);
  expect_same(one.tick(noon_us), same.tick(noon_us));
  one.expect_refused({noon_us + hour_us, 40}, noon_us);
  expect_same(one.tick(noon_us), same.tick(noon_us));
  one.expect_refused({noon_us + hour_us, 40}, noon_us + 5);
  expect_same(one.receive({noon_us, 9}, noon_us), same.receive({noon_us, 9}, noon_us));
}

GRADED_TEST(Hybrid, OnlyTheFarFutureIsRefused, 1,
            "a message is refused only when it is too far ahead, and then changes nothing (2a.9)") {
  for (const std::int64_t limit : {std::int64_t{500'000}, std::int64_t{0}, second_us * 20}) {
    expect_limit(limit);
  }
  tell("--- without a limit");
  HybridProcess open({.max_ahead_us = INT64_MAX});
  open.receive({noon_us + 1000 * hour_us, 0}, noon_us);
  tell("--- messages of any age");
  HybridProcess process;
  process.tick(noon_us);
  for (const std::int64_t age : {std::int64_t{1}, second_us, hour_us, 24 * hour_us, noon_us}) {
    process.receive({noon_us - age, 0}, noon_us);
  }
  expect_no_trace_of_refused();
}

std::string flaw_of(const Execution& execution, const std::vector<HybridStamp>& stamps) {
  const auto pasts = pasts_of(execution);
  for (std::size_t i = 0; i < stamps.size(); ++i) {
    for (std::size_t j = 0; j < stamps.size(); ++j) {
      if (!pasts[j].contains(i) || stamps[i] < stamps[j]) continue;
      return fmt::format(
          "\"{}\" happened before \"{}\", so its stamp must be smaller, but {} is not below {}",
          text(execution[i]), text(execution[j]), text(stamps[i]), text(stamps[j]));
    }
    const std::int64_t ahead = stamps[i].time_us - execution[i].clock_us;
    if (ahead < 0) {
      return fmt::format(
          "the time of \"{}\" must not be below the physical time, but it is {} us below",
          text(execution[i]), -ahead);
    }
    if (ahead > max_skew_us) {
      return fmt::format(
          "the time of \"{}\" must be less than {} us ahead of its physical time, as all clocks "
          "are that close, but it is {} us ahead",
          text(execution[i]), max_skew_us, ahead);
    }
  }
  return {};
}

Stamped judge_hybrid(const Execution& execution) {
  bool refused = false;
  const HybridConfig config{.max_ahead_us = max_skew_us};
  const auto stamps = stamps_of<HybridStamp>(
      execution, [&](NodeId) { return make_hybrid_clock(config); },
      [&](AnyHybridClock& clock, const Event& event, const HybridStamp* message) {
        if (message == nullptr) return clock.tick(event.clock_us);
        const auto stamp = clock.receive(*message, event.clock_us);
        refused = refused || !stamp;
        return stamp.value_or(HybridStamp());
      });
  Stamped stamped;
  for (std::size_t i = 0; i < stamps.size(); ++i) {
    stamped.stamps.push_back(fmt::format("{}, its clock shows {}", text(stamps[i]),
                                         text(HybridStamp{execution[i].clock_us})));
  }
  stamped.flaw = refused ? "a message within the limit must be accepted, but it was refused"
                         : flaw_of(execution, stamps);
  return stamped;
}

GRADED_TEST(Hybrid, HappenedBeforeIsInTheStamps, 1,
            "if a happened before b, then a has the smaller stamp, and stamps stay close to the "
            "clocks (2a.5, 2a.6)") {
  expect_sound_in_random_executions(judge_hybrid);
}

}  // namespace
}  // namespace octet::clocks::trial
