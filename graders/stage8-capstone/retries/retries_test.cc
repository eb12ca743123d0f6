// Part 8c: when a proxy may send a request again, and until when. Each test gives the rules a time
// and some results, and needs no network. retries_time_test.cc is about slow attempts, and follows
// a deadline from server to server.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/random.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::trial {
namespace {

using namespace std::chrono_literals;

constexpr Clock::time_point now = Clock::time_point(1h);
constexpr Clock::time_point later = now + 10min;

GRADED_TEST(Retries, OnlyWhatIsSafe, 2,
            "a request is repeated only if it is idempotent or no host has received it (8c.1)") {
  const auto policy = make_retry_policy({.max_attempts = 3}, grading::seed());
  const auto expect = [&](FailedAttempt attempt, bool is_repeated, const std::string& why) {
    policy->begin(now);
    attempt.deadline = later;
    require(policy->retry(attempt, now).has_value() == is_repeated,
            "{}, so it must {}be sent again (8c.1)", why, is_repeated ? "" : "not ");
  };
  expect({.is_idempotent = true, .was_sent = true}, true, "the request is idempotent");
  expect({.is_idempotent = false, .was_sent = false}, true, "no host has received the request");
  expect({.is_idempotent = false, .was_sent = true}, false,
         "a host may have carried out the request, which is not idempotent");
  expect({.number = 2, .is_idempotent = true, .was_sent = true}, true,
         "2 of 3 attempts have failed");
  expect({.number = 3, .is_idempotent = true, .was_sent = true}, false,
         "all 3 attempts have failed");
  expect({.number = 3, .was_sent = false}, false, "all 3 attempts have failed to reach a host");
}

/// How many attempts these requests cause if every attempt fails. Every other one reaches no host.
std::uint32_t attempts_of(const RetryConfig& config, std::uint32_t requests) {
  const auto policy = make_retry_policy(config, grading::seed());
  std::uint32_t attempts = 0;
  for (std::uint32_t i = 1; i <= requests; ++i) {
    policy->begin(now);
    FailedAttempt attempt{.is_idempotent = i % 2 == 0, .was_sent = i % 2 == 0, .deadline = later};
    for (++attempts; policy->retry(attempt, now); ++attempts) ++attempt.number;
  }
  return attempts;
}

GRADED_TEST(
    Retries, RetriesHaveABudget, 3,
    "when everything fails, there are few retries; when little fails, each has its retry (8c.2)") {
  const RetryConfig config{.max_attempts = 5, .budget_percent = 20, .min_budget = 10};
  const std::uint32_t attempts = attempts_of(config, 2'000);
  require(attempts <= 2'000 + 400 + 10,
          "2,000 requests may have 410 retries, but they have {} (8c.2)", attempts - 2'000);
  require(attempts >= 2'000 + 200,
          "2,000 requests have a budget of 410 retries, but they have only {} (8c.2)",
          attempts - 2'000);
  const std::uint32_t odd = attempts_of({.budget_percent = 35}, 1'000) - 1'000;
  require(odd <= 360, "with 35 %, 1,000 requests may have 360 retries, not {} (8c.2)", odd);
  const std::uint32_t first = attempts_of(config, 10) - 10;
  require(first <= 12, "the first 10 requests may have 12 retries, but they have {} (8c.2)", first);
  const std::uint32_t twice = attempts_of({.budget_percent = 200, .min_budget = 2}, 50) - 50;
  require(twice == 100,
          "with a budget of 200 %, 50 requests must have 100 retries, but they have {} (8c.2)",
          twice);
  const auto calm = make_retry_policy(config, grading::seed());
  for (int i = 0; i < 2'000; ++i) {
    calm->begin(now);
    // None of these can be sent again.
    calm->retry({.number = 5, .is_idempotent = true, .deadline = later}, now);
    calm->retry({.was_sent = true, .deadline = later}, now);
    calm->retry({.is_idempotent = true, .deadline = now}, now);
    if (i % 20 != 0) continue;
    require(calm->retry({.is_idempotent = true, .deadline = later}, now).has_value(),
            "one of 20 requests can be sent again, and the budget is 20 %, so it must have its "
            "retry; refused retries cost nothing (8c.2)");
  }
  for (int i = 1; i <= 10; ++i) {
    calm->begin(now);
    require(calm->retry({.is_idempotent = true, .deadline = later}, now).has_value(),
            "after a calm time, min_budget = 10 requests in a row must have a retry, but only {} "
            "have one (8c.2)",
            i - 1);
  }
}

void expect_proxies_to_differ() {
  std::set<std::optional<Clock::duration>> delays;
  for (std::uint64_t proxy = 0; proxy < 100; ++proxy) {
    const auto policy = make_retry_policy({}, mix(grading::seed() + proxy));
    policy->begin(now);
    delays.insert(policy->retry({.deadline = later}, now));
  }
  require(delays.size() > 1,
          "100 proxies with different seeds fail together, so they must come back at different "
          "times, but all wait equally long (8c.3)");
}

void expect_delays(Clock::duration first_delay, Clock::duration max_delay) {
  const RetryConfig config{.max_attempts = 100,
                           .budget_percent = 100'000,
                           .min_budget = 100'000,
                           .first_delay = first_delay,
                           .max_delay = max_delay};
  const auto policy = make_retry_policy(config, grading::seed());
  Clock::duration most = std::min(first_delay, max_delay);
  for (std::uint32_t number = 1; number <= 90; ++number) {
    std::vector<Clock::duration> delays;
    Clock::duration sum = {};
    for (int i = 0; i < 1'000; ++i) {
      policy->begin(now);
      const auto delay =
          policy->retry({.number = number, .is_idempotent = true, .deadline = later}, now);
      require(delay.has_value(), "the budget is large, so the request must be sent again (8c.2)");
      delays.push_back(*delay);
      sum += *delay;
    }
    const auto [least, greatest] = std::ranges::minmax(delays);
    require(greatest <= most && least >= 0s,
            "the delay after attempt {} must be at most {} ms, but it is {} ms (8c.3)", number,
            most / 1ms, greatest / 1ms);
    // The average of 1,000 values that are even in [0, most] is below a third with a probability
    // below exp(-2 * 1000 * (1/6)^2) = 1e-24 (Hoeffding).
    require(
        sum / 1'000 >= most / 3,
        "delays after attempt {} must use the time up to {} ms, but their average is {} ms (8c.3)",
        number, most / 1ms, sum / 1'000 / 1ms);
    require(std::set(delays.begin(), delays.end()).size() >= 10 && greatest - least >= most / 4,
            "1,000 clients that fail together must come back at different times, but after attempt "
            "{} all wait {} to {} ms (8c.3)",
            number, least / 1ms, greatest / 1ms);
    most = std::min<Clock::duration>(2 * most, config.max_delay);
  }
}

GRADED_TEST(Retries, DelaysGrowAndDiffer, 2,
            "the delay before a retry is random, and its limit doubles up to max_delay (8c.3)") {
  expect_delays(25ms, 1s);
  expect_delays(700ms, 1min);
  expect_delays(3s, 2s);
  expect_proxies_to_differ();
}

/// A policy with the same seed shows which delay comes next.
void expect_no_retry_at_the_deadline() {
  const auto scout = make_retry_policy({}, grading::seed());
  const auto policy = make_retry_policy({}, grading::seed());
  for (AnyRetryPolicy* const each : {scout.get(), policy.get()}) each->begin(now);
  const Clock::duration left = scout->retry({.deadline = later}, now).value_or(0s);
  const auto delay = policy->retry({.deadline = now + left}, now);
  require(!delay || *delay < left,
          "a request has {} us left, so it must not be sent again after {} us (8c.4)", left / 1us,
          delay.value_or(0s) / 1us);
  require(!policy->retry({.deadline = now - 1s}, now),
          "the deadline has passed, so the request must be given up, but it is sent again (8c.4)");
}

GRADED_TEST(Retries, NothingAfterTheDeadline, 2,
            "no attempt begins after the deadline of its request (8c.4)") {
  const RetryConfig config{.max_attempts = 10, .min_budget = 10'000, .first_delay = 100ms};
  const auto policy = make_retry_policy(config, grading::seed());
  Clock::duration least_left = 1s;
  for (int i = 0; i < 1'000; ++i) {
    const Clock::duration left = i * 1ms;
    policy->begin(now);
    const auto delay = policy->retry(
        {.number = 4, .is_idempotent = true, .was_sent = true, .deadline = now + left}, now);
    if (!delay) continue;
    least_left = std::min(least_left, left);
    require(*delay < left,
            "a request has {} ms left, so it must not be sent again after {} ms (8c.4)", left / 1ms,
            *delay / 1ms);
  }
  require(least_left < 800ms,
          "delays go up to 800 ms, and a request whose delay ends in time must be sent again; but "
          "none with less than 800 ms left is (8c.4)");
  // Delays are at most 800 ms, and at least a third of that on average (8c.3). So at most two
  // thirds of them are below 1 ms.
  int repeated = 0;
  for (int i = 0; i < 1'000; ++i) {
    policy->begin(now);
    const FailedAttempt last{
        .number = 4, .is_idempotent = true, .was_sent = true, .deadline = now + 1ms};
    if (policy->retry(last, now)) ++repeated;
  }
  require(repeated <= 900,
          "1,000 requests have 1 ms left, and delays go up to 800 ms, so most of these must be "
          "given up; but {} are sent again (8c.4)",
          repeated);
  expect_no_retry_at_the_deadline();
}

}  // namespace
}  // namespace octet::service::trial
