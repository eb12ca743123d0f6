#include <chrono>
#include <optional>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

void expect_hedge_after(const AnyRetryPolicy& policy, int percentile, Clock::duration unit) {
  // Rule 8c.6 leaves open how a percentile is estimated, so we accept five points more or less.
  constexpr int tolerance = 5;

  const Clock::duration after = policy.hedge_after().value_or(0s);
  require(after >= (percentile - tolerance) * unit && after <= (percentile + tolerance) * unit,
          cite("8c.6"),
          "recent latencies are uniform up to {} us, and hedge_percentile is {}; an attempt must "
          "be hedged after about {} us, not {}",
          100 * unit / 1us, percentile, percentile * unit / 1us, after / 1us);
}

GRADED_TEST(
    Retries, SlowAttemptsAreHedged, 2,
    "an attempt is hedged once it takes longer than the configured percentile of latencies" +
        cite("8c.6")) {
  const auto policy = make_retry_policy({.hedge_percentile = 95}, grading::seed());
  const auto median = make_retry_policy({.hedge_percentile = 50}, grading::seed());
  const auto never = make_retry_policy({}, grading::seed());
  const auto respond = [&](int times, Clock::duration unit) {
    for (int i = 0; i < times; ++i) {
      // Since 37 and 100 are coprime, any 100 consecutive responses cover every latency from 1 to
      // 100 units.
      for (AnyRetryPolicy* const each : {policy.get(), median.get(), never.get()}) {
        each->responded((1 + i * 37 % 100) * unit);
      }
    }
  };

  respond(/*times=*/99, /*unit=*/1ms);
  require(!policy->hedge_after(), cite("8c.6"),
          "hedge_after() must return nullopt after only 99 responses");
  respond(/*times=*/1, /*unit=*/1ms);
  require(policy->hedge_after().has_value(), cite("8c.6"),
          "hedge_after() must return a delay after 100 responses");

  for (const Clock::duration unit : {1'000us, 10'000us, 1'000us, 7us, 300'000us}) {
    respond(/*times=*/1'000, unit);
    expect_hedge_after(*policy, /*percentile=*/95, unit);
    expect_hedge_after(*median, /*percentile=*/50, unit);
  }
  require(!never->hedge_after(), cite("8c.6"),
          "hedge_percentile is 0, so no attempt must be hedged");
}

/// Whether a policy remembers the last 100 responses or the last 1,000, 60 slow responses are over
/// 5% of them and must raise the 95th percentile, whereas 3 must not.
GRADED_TEST(Retries, HedgingFollowsRecentLatency, 1,
            "the hedging delay reflects the most recent responses" + cite("8c.6")) {
  const auto policy = make_retry_policy({.hedge_percentile = 95}, grading::seed());
  for (int round = 0; round < 10; ++round) {
    for (int i = 0; i < 1'013; ++i) policy->responded(10ms);
    for (const int slow : {3, 57}) {
      for (int i = 0; i < slow; ++i) policy->responded(500ms);
      require((policy->hedge_after() > 400ms) == (slow > 3), cite("8c.6"),
              "after 1,013 responses of 10 ms, the last {} took 500 ms; so percentile 95 is {} ms, "
              "but hedge_after() says otherwise",
              slow > 3 ? 60 : 3, slow > 3 ? 500 : 10);
    }
  }
}

/// Of each 100 responses, the first 5 are slow.
void expect_rare_times_to_count(std::uint32_t percentile) {
  constexpr Clock::duration tolerance = 100ms;  // for a policy that keeps a histogram

  const auto policy = make_retry_policy({.hedge_percentile = percentile}, grading::seed());
  for (int i = 0; i < 1'200; ++i) {
    policy->responded(i % 100 < 5 ? 1s : 1ms);
    if (i < 99) continue;  // hedging starts with the 100th response (8c.6)
    const Clock::duration after = policy->hedge_after().value_or(0s);
    require(after >= 1s - tolerance && after <= 1s + tolerance, cite("8c.6"),
            "5% of {} responses took 1 s, and hedge_percentile is {}; an attempt must be hedged "
            "after about 1,000 ms, not {}",
            i + 1, percentile, after / 1ms);
  }
}

GRADED_TEST(Retries, HedgingAtHighPercentiles, 1,
            "at percentiles 99 and 100, the hedging delay reflects the rare slow responses" +
                cite("8c.6")) {
  expect_rare_times_to_count(99);
  expect_rare_times_to_count(100);
}

GRADED_TEST(Deadlines, Propagation, 2,
            "the header tells the next tier how much time is left, rounded down to milliseconds" +
                cite("8c.5")) {
  static constexpr Clock::time_point start = Clock::time_point(1h + 900us);
  const auto expect_header = [](Clock::duration left, const std::string& header) {
    const std::string actual = call_time_left(start + left, start).value_or("missing");
    require(actual == header, cite("8c.5"), "with {} us left, the header must be {}, but it is {}",
            left / 1us, header, actual);
  };

  expect_header(1ms, "1");
  const std::chrono::milliseconds drawn(1 + grading::seed() % 1'999);
  expect_header(drawn, std::to_string(drawn.count()));
  expect_header(1250ms + 999us, "1250");
  expect_header(4'000'000'001ms, "4000000001");

  for (const Clock::duration none :
       {Clock::duration(0), Clock::duration(999us), Clock::duration(-5s)}) {
    expect_header(none, "missing");
  }
}

GRADED_TEST(Deadlines, HeadersCannotExtendTheDeadline, 2,
            "a valid header sets the deadline, up to max_time, and any other header is ignored" +
                cite("8c.5")) {
  static constexpr Clock::time_point start = Clock::time_point(1h + 900us);
  const auto expect = [](const std::optional<std::string>& header, Clock::duration left) {
    const Clock::time_point deadline = call_deadline_of(header, 2s, start);
    require(
        deadline == start + left, cite("8c.5"),
        "with the header {} and a max_time of 2,000 ms, the deadline must be {} ms away, not {}",
        header ? '"' + *header + '"' : "missing", left / 1ms, (deadline - start) / 1ms);
  };

  expect("1250", 1250ms);
  const std::chrono::milliseconds drawn(1 + grading::seed() % 1'999);
  expect(std::to_string(drawn.count()), drawn);
  expect("0", 0ms);
  expect("010", 10ms);
  expect("00000000000010", 10ms);
  expect(std::nullopt, 2s);
  expect("2001", 2s);

  for (const char* const wrong : {"", "soon", "12x", "-5", "+5", "99999999999999999999999",
                                  "4294968296", "1.5", " 7", "7 ", "0x10", "1e3", "-0", "5,5"}) {
    expect(wrong, 2s);
  }

  for (const char* const header : {"2", "soon"}) {
    require(call_deadline_of(header, 1'500us, start) == start + 1'500us, cite("8c.5"),
            "with the header \"{}\" and a max_time of 1.5 ms, the deadline must be exactly 1.5 ms "
            "away",
            header);
  }

  require(call_deadline_of("4294967295", 2'000h, start) == start + 4'294'967'295ms, cite("8c.5"),
          "a header of 4294967295 ms must be honored if max_time is long enough");
  require(call_deadline_of("4294967296", 2'000h, start) == start + 2'000h, cite("8c.5"),
          "a header of 4294967296 is out of range, so the deadline must fall back to max_time");
}

}  // namespace
}  // namespace octet::service::grader
