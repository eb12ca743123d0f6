#include <fmt/format.h>

#include <set>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "stage1-sockets/api/solution.h"
#include "testing/random.h"

namespace octet::sockets::grader {
namespace {

using grading::log_step;
using grading::Random;
using std::chrono::hours;
using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr Clock::duration zero = Clock::duration::zero();

// A range must be at least a tenth of its maximum wide (1d.4). Most checks accept an eleventh,
// which allows for rounding with unusual bases and caps.
constexpr int width_divisor = 10;
constexpr int rounded_width_divisor = width_divisor + 1;

/// Returns the default configuration with a cap that depends on the seed.
BackoffConfig drawn_config() {
  return {.cap = BackoffConfig().cap + milliseconds(grading::seed() % 1'000)};
}

std::string in_ms(Clock::duration time) {
  return std::to_string(std::chrono::duration<double, std::milli>(time).count()) + " ms";
}

std::string text(DelayRange range) {
  return "[" + in_ms(range.min) + ", " + in_ms(range.max) + "]";
}

std::vector<Clock::duration> first_delays(BackoffConfig config, std::uint64_t seed, int count) {
  const auto backoff = make_backoff(config, seed);
  std::vector<Clock::duration> delays;
  for (int i = 0; i < count; ++i) delays.push_back(backoff->next_delay());
  return delays;
}

/// Checks the constraints on a range that every backoff formula has to satisfy.
void expect_valid(DelayRange range, BackoffConfig config, std::uint64_t attempt) {
  const bool is_ordered = zero <= range.min && range.min < range.max && range.max <= config.cap;
  if (is_ordered && range.max - range.min >= range.max / rounded_width_divisor) return;

  grading::fail("expected 0 <= min < max <= cap and max - min >= max / 10; range(" +
                std::to_string(attempt) + ") is " + text(range) + " with base " +
                in_ms(config.base) + " and cap " + in_ms(config.cap) + cite("1d.4"));
}

/// Simulates failed attempts 1 through `attempts`, checking that the ranges grow and contain each
/// delay.
void expect_delays_in_range(AnyBackoff& backoff, BackoffConfig config, std::uint64_t attempts) {
  for (std::uint64_t attempt = 1; attempt <= attempts; ++attempt) {
    const DelayRange range = backoff.range(attempt);
    expect_valid(range, config, attempt);

    const Clock::duration next_max = backoff.range(attempt + 1).max;
    if (next_max != config.cap && next_max / 2 < range.max) {
      grading::fail(fmt::format("expected range({}).max to be the cap, or twice {}; it is {}",
                                attempt + 1, in_ms(range.max), in_ms(next_max)) +
                    cite("1d.4"));
    }

    const Clock::duration delay = backoff.next_delay();
    if (range.min <= delay && delay <= range.max) continue;
    grading::fail(fmt::format("expected a delay in range({0}) = {1} after failed attempt {0}; "
                              "next_delay() returned {2}",
                              attempt, text(range), in_ms(delay)) +
                  cite("1d.4"));
  }
}

GRADED_TEST(Backoff, DelaysGrowTowardsTheCap, 2,
            "the delays start small and grow to the cap" + cite("1d.4")) {
  const std::vector<BackoffConfig> configs = {
      {},
      drawn_config(),
      {.base = milliseconds(1), .cap = seconds(1)},
      {.base = seconds(2), .cap = seconds(3)},
      {.base = milliseconds(100), .cap = milliseconds(801)},
      {.base = std::chrono::microseconds(333), .cap = hours(7)}};
  for (const BackoffConfig config : configs) {
    log_step("base " + in_ms(config.base) + ", cap " + in_ms(config.cap));
    const auto backoff = make_backoff(config, /*seed=*/1);
    EXPECT_GE(backoff->range(1).max, config.base) << "range(1).max must be at least the base";
    const Clock::duration max_first_delay = 4 * config.base;  // as 1d.4 states
    EXPECT_LE(backoff->range(1).max, max_first_delay)
        << "the first delay must be at most four times the base";
    expect_delays_in_range(*backoff, config, /*attempts=*/100);
  }

  Random random(grading::seed(), "backoff seeds");
  log_step("40 clients with different seeds fail 200 times each");
  for (int i = 0; i < 40; ++i)
    expect_delays_in_range(*make_backoff({}, random.next()), {}, /*attempts=*/200);
  log_step("one client fails 70000 times");
  expect_delays_in_range(*make_backoff({}, random.next()), {}, /*attempts=*/70'000);
}

GRADED_TEST(Backoff, ResetStartsOver, 1,
            "after reset(), the delays start small again" + cite("1d.4")) {
  Random random(grading::seed(), "backoff seeds");
  log_step(
      "20 clients with different seeds fail 15, 3, 1, 0, 9 and 2 times, with reset() in between");
  for (int i = 0; i < 20; ++i) {
    const auto backoff = make_backoff(drawn_config(), random.next());
    for (const std::uint64_t failures : {15, 3, 1, 0, 9, 2}) {
      expect_delays_in_range(*backoff, drawn_config(), failures);
      backoff->reset();
    }
  }
}

GRADED_TEST(Backoff, HugeAttemptsDoNotOverflow, 1,
            "range() is correct for every 64-bit attempt number" + cite("1d.4")) {
  constexpr hours year{24 * 365};
  constexpr Clock::duration forever = Clock::duration::max();
  const std::vector<BackoffConfig> configs = {{},
                                              drawn_config(),
                                              {.base = milliseconds(1), .cap = year},
                                              {.base = 50 * year, .cap = 200 * year},
                                              {.base = milliseconds(50), .cap = forever},
                                              {.base = forever / 2, .cap = forever}};
  for (const BackoffConfig config : configs) {
    log_step("base " + in_ms(config.base) + ", cap " + in_ms(config.cap));
    const auto backoff = make_backoff(config, grading::seed());

    // Probe both sides of each power of two, where a shift or a narrow counter would overflow.
    Clock::duration before = zero;
    for (int bit = 4; bit < 64; ++bit) {
      const std::uint64_t power = std::uint64_t{1} << bit;
      for (const std::uint64_t attempt : {power - 1, power, power + 1}) {
        const DelayRange range = backoff->range(attempt);
        expect_valid(range, config, attempt);
        ASSERT_LE(before, range.max)
            << "range(" << attempt << ").max must not be below that of an earlier attempt";
        before = range.max;
      }
    }

    expect_valid(backoff->range(UINT64_MAX), config, UINT64_MAX);
    const Clock::duration near_the_cap = config.cap / 2;  // within one doubling of it
    EXPECT_GE(backoff->range(UINT64_MAX).max, near_the_cap)
        << "the delay must stay near the cap after any number of failures" << cite("1d.4");
    expect_delays_in_range(*make_backoff(config, grading::seed()), config, /*attempts=*/200);
  }
}

/// Checks that `seed` determines the delays, and that the ranges equal those of `other`, which has
/// another seed.
void expect_reproducible(std::uint64_t seed, std::uint64_t attempts, AnyBackoff& other) {
  const auto one = make_backoff({}, seed);
  const auto twin = make_backoff({}, seed);
  for (std::uint64_t attempt = 1; attempt <= attempts; ++attempt) {
    ASSERT_EQ(in_ms(one->next_delay()), in_ms(twin->next_delay()))
        << "the same seed must give the same delays";
    ASSERT_EQ(text(one->range(attempt)), text(other.range(attempt)))
        << "range(" << attempt << ") must depend neither on the seed nor on earlier delays";
  }
}

GRADED_TEST(Backoff, JitterSpreadsClients, 2,
            "clients with different seeds wait for different times" + cite("1d.4")) {
  constexpr int clients = 100;
  constexpr int attempts = 260;  // enough to overflow an 8-bit counter
  Random random(grading::seed(), "clients");
  std::vector<std::vector<Clock::duration>> delays;
  for (int i = 0; i < clients; ++i) delays.push_back(first_delays({}, random.next(), attempts));
  const auto backoff = make_backoff({}, /*seed=*/1);

  // Look at the attempts during which the range grows, and at those where that counter would wrap.
  for (const std::uint64_t attempt : {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 255, 256, 257, 258}) {
    std::set<Clock::duration> seen;
    for (const auto& client : delays) seen.insert(client[attempt - 1]);
    const DelayRange range = backoff->range(attempt);
    log_step("attempt " + std::to_string(attempt) + ": " + std::to_string(seen.size()) +
             " different delays in " + text(range));

    // With the default configuration, we check the width without an allowance for rounding.
    ASSERT_GE(range.max - range.min, range.max / width_divisor)
        << "the range of delays is too narrow: max - min must be at least max / 10";

    // Random delays of a hundred clients cover nearly all of the range, so a quarter is safe
    // (1d.4).
    const Clock::duration min_spread = (range.max - range.min) / 4;
    ASSERT_GE(*seen.rbegin() - *seen.begin(), min_spread)
        << clients << " clients with different seeds must not all wait for nearly the same time";
  }

  expect_reproducible(random.next(), attempts, *backoff);
}

}  // namespace
}  // namespace octet::sockets::grader
