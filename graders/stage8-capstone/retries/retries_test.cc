// Part 8c: whether and when to retry a request, which we test without a network by passing times
// and results directly to the policy. See retries_time_test.cc for hedging and deadline
// propagation.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/random.h"
#include "stage8-capstone/api/solution.h"
#include "testing/random.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

constexpr Clock::time_point now = Clock::time_point(1h);
constexpr Clock::time_point later = now + 100h;

/// Returns a seed-dependent value in the range (most / 2, most].
int drawn_up_to(int most) {
  return most - static_cast<int>((grading::seed() - 1) % static_cast<std::uint64_t>(most / 2));
}

GRADED_TEST(Retries, OnlyIdempotentOrUnsent, 4,
            "a request is retried only if it is idempotent or no host has received it, and only up "
            "to max_attempts" +
                cite("8c.1")) {
  auto policy = make_retry_policy({.max_attempts = 3}, grading::seed());
  const auto expect = [&](FailedAttempt attempt, bool is_repeated, const std::string& why) {
    policy->begin(now);
    attempt.deadline = later;
    require(policy->retry(attempt, now).has_value() == is_repeated,
            is_repeated ? cite("8c.2", "8c.1") : cite("8c.1"), "{}, so it must {}", why,
            is_repeated ? "be sent again, but it is not" : "not be sent again, but it is");
  };

  expect({.is_idempotent = true, .was_sent = true}, /*is_repeated=*/true,
         "the request is idempotent");
  expect({.is_idempotent = false, .was_sent = false}, /*is_repeated=*/true,
         "no host has received the request");
  expect({.is_idempotent = false, .was_sent = true}, /*is_repeated=*/false,
         "a host may have executed the request, which is not idempotent");

  for (const std::uint32_t limit : {3, 1, 2, drawn_up_to(600)}) {
    policy = make_retry_policy({.max_attempts = limit, .budget_percent = 200}, grading::seed());
    for (std::uint32_t number = 1; number <= limit + 1; ++number) {
      const std::string why = fmt::format("{} of {} attempts have failed", number, limit);
      for (const bool was_sent : {false, true}) {
        expect({.number = number, .is_idempotent = was_sent, .was_sent = was_sent}, number < limit,
               why);
      }
      expect({.number = number, .was_sent = true}, /*is_repeated=*/false,
             "a host may have executed the request");
    }
  }
}

/// Starts one request per second and fails every attempt, alternating between idempotent and unsent
/// requests.
void expect_budget(std::uint32_t percent, std::uint32_t least) {
  const auto policy = make_retry_policy(
      {.max_attempts = 5, .budget_percent = percent, .min_budget = least}, grading::seed());
  std::uint32_t retries = 0;
  std::uint32_t budget = 0;
  for (std::uint32_t i = 1; i <= 2'000; ++i) {
    policy->begin(now + i * 1s);
    const bool was_sent = i % 2 == 0;
    FailedAttempt attempt{
        .number = 1, .is_idempotent = was_sent, .was_sent = was_sent, .deadline = later + i * 1s};
    for (; policy->retry(attempt, now + i * 1s); ++retries) {
      require(++attempt.number <= 5, cite("8c.1"),
              "a request has more than max_attempts = 5 attempts");
    }

    budget = least + percent * i / 100;
    require(retries <= budget, cite("8c.2"),
            "after {} requests, the budget allows at most {} retries, but {} were granted", i,
            budget, retries);
  }

  // A policy may lose a little of its budget by rounding, or by capping what it saves up (8c.2).
  constexpr std::uint32_t min_used_percent = 90;
  require(retries >= budget * min_used_percent / 100, cite("8c.2"),
          "2,000 failing requests earn a budget of {} retries, but only {} were granted", budget,
          retries);
}

RetryConfig draw_config(Random& random) {
  return {.max_attempts = grading::one_of<std::uint32_t>(random, {1, 2, 3, 40}),
          .budget_percent = grading::one_of<std::uint32_t>(random, {0, 1, 20, 99, 100, 250}),
          .min_budget = grading::one_of<std::uint32_t>(random, {0, 0, 1, 2, 10, 300}),
          .first_delay = grading::one_of<Clock::duration>(random, {1ms, 25ms, 3s}),
          .max_delay = grading::one_of<Clock::duration>(random, {1ms, 1s, 1h})};
}

/// Draws a configuration and a mix of requests, and checks each retry that the policy grants.
void expect_drawn_retries_to_be_allowed(Random& random) {
  const RetryConfig config = draw_config(random);
  const auto policy = make_retry_policy(config, random.next());
  const auto pause = grading::one_of<Clock::duration>(random, {0ms, 10ms, 1min});
  const auto requests_per_failure = grading::one_of<std::uint64_t>(random, {1, 2, 30});

  std::uint32_t retries = 0;
  for (std::uint32_t requests = 1; requests <= 300; ++requests) {
    const Clock::time_point at = now + requests * pause;
    policy->begin(at);
    if (!grading::one_in(random, requests_per_failure)) continue;

    const auto left = grading::one_of<Clock::duration>(random, {0ms, 20ms, 2s, 100h});
    FailedAttempt attempt{.is_idempotent = grading::one_in(random, 2), .deadline = at + left};
    for (;; ++attempt.number) {
      attempt.was_sent = grading::one_in(random, 2);
      const std::optional<Clock::duration> delay = policy->retry(attempt, at);
      if (!delay) break;

      require(attempt.is_idempotent || !attempt.was_sent, cite("8c.1"),
              "a host may have executed a request that is not idempotent, but it is retried");
      require(attempt.number < config.max_attempts, cite("8c.1"),
              "a request has more than max_attempts = {} attempts", config.max_attempts);
      require(*delay < left, cite("8c.4"),
              "a request has {} ms left, so it must not be sent again after {} ms", left / 1ms,
              *delay / 1ms);

      const std::uint32_t budget = config.min_budget + config.budget_percent * requests / 100;
      require(++retries <= budget, cite("8c.2"),
              "with min_budget = {} and budget_percent = {}, {} requests earn {} retries, but {} "
              "were granted",
              config.min_budget, config.budget_percent, requests, budget, retries);
    }
  }
}

GRADED_TEST(Retries, RetriesHaveABudget, 4,
            "when every attempt fails, retries use up their budget but never exceed it" +
                cite("8c.2")) {
  for (const std::uint32_t percent : {20, 0, 1, 35, 150, 200}) {
    for (const std::uint32_t least : {10, 3, drawn_up_to(500)}) expect_budget(percent, least);
  }

  const auto large_budget =
      make_retry_policy({.budget_percent = 200, .min_budget = 2}, grading::seed());
  for (std::uint32_t i = 0; i < 100; ++i) {
    if (i % 2 == 0) large_budget->begin(now);
    require(large_budget->retry({.number = 1 + i % 2, .deadline = later}, now).has_value(),
            cite("8c.2"),
            "with a budget of 200 %, each request must have two retries, but retry {} of request "
            "{} is denied",
            1 + i % 2, 1 + i / 2);
  }

  Random random(grading::seed(), "workloads");
  for (int run = 0; run < 100; ++run) expect_drawn_retries_to_be_allowed(random);
}

GRADED_TEST(Retries, RareFailuresAreRetried, 2,
            "rare failures are always retried, since denied retries cost nothing and min_budget "
            "builds up again" +
                cite("8c.2")) {
  const auto rarely_failing =
      make_retry_policy({.max_attempts = 5, .min_budget = 150}, grading::seed());

  for (int i = 0; i < 2'000; ++i) {
    rarely_failing->begin(now);
    // None of these can be retried, and none should consume any budget.
    rarely_failing->retry({.number = 5, .is_idempotent = true, .deadline = later}, now);
    rarely_failing->retry({.was_sent = true, .deadline = later}, now);
    rarely_failing->retry({.is_idempotent = true, .deadline = now}, now);
    if (i % 20 != 0) continue;
    require(rarely_failing->retry({.is_idempotent = true, .deadline = later}, now).has_value(),
            cite("8c.2"),
            "a retry was denied, although only 1 in 20 requests can be retried and the budget is "
            "20%; denied retries must not use up the budget");
  }

  for (int i = 1; i <= 150; ++i) {
    rarely_failing->begin(now);
    require(rarely_failing->retry({.is_idempotent = true, .deadline = later}, now).has_value(),
            cite("8c.2"),
            "after a period with few failures, min_budget = 150 retries in a row must be granted, "
            "but only {} were",
            i - 1);
  }
}

GRADED_TEST(Retries, JitterDependsOnTheSeed, 1,
            "proxies with different seeds choose different delays" + cite("8c.3")) {
  std::set<std::optional<Clock::duration>> delays;
  for (std::uint64_t proxy = 0; proxy < 100; ++proxy) {
    const auto policy = make_retry_policy({}, mix(grading::seed() + proxy));
    policy->begin(now);
    delays.insert(policy->retry({.deadline = later}, now));
  }
  require(delays.size() > 1, cite("8c.3"),
          "100 proxies with different seeds fail together, so they must retry at different times, "
          "but all wait equally long");
}

void expect_delays(Clock::duration first_delay, Clock::duration max_delay) {
  const RetryConfig config{.max_attempts = 100,
                           .budget_percent = 100'000,
                           .min_budget = 100'000,
                           .first_delay = first_delay,
                           .max_delay = max_delay};
  const auto policy = make_retry_policy(config, grading::seed());
  const Citation budget_rule = cite("8c.2");

  Clock::duration limit = std::min(first_delay, max_delay);
  constexpr std::uint32_t attempts = 70;  // enough doublings to overflow 64 bits
  for (std::uint32_t number = 1; number <= attempts; ++number) {
    std::vector<Clock::duration> delays;
    Clock::duration sum = {};
    for (int i = 0; i < 1'000; ++i) {
      policy->begin(now);
      const bool was_sent = number % 2 == 0;
      const auto delay = policy->retry(
          {.number = number, .is_idempotent = was_sent, .was_sent = was_sent, .deadline = later},
          now);
      require(delay.has_value(), budget_rule,
              "the budget is large, so the request must be sent again");
      delays.push_back(*delay);
      sum += *delay;
    }

    const auto [least, greatest] = std::ranges::minmax(delays);
    require(greatest <= limit && least >= 0s, cite("8c.3"),
            "the delay after attempt {} must be at most {} ms, but it is {} ms", number,
            limit / 1ms, greatest / 1ms);

    // The probability that 1,000 uniform samples from [0, limit] average less than limit / 3 is
    // below exp(-2 * 1000 * (1/6)^2) = 1e-24 (Hoeffding).
    const Clock::duration min_mean = limit / 3;  // 8c.3
    require(sum / 1'000 >= min_mean, cite("8c.3"),
            "delays after attempt {} must range up to {} ms, but their average is only {} ms",
            number, limit / 1ms, sum / 1'000 / 1ms);

    const Clock::duration min_spread = limit / 4;  // 8c.3
    constexpr std::size_t min_distinct = 10;       // coarse enough for whole milliseconds
    require(std::set(delays.begin(), delays.end()).size() >= min_distinct &&
                greatest - least >= min_spread,
            cite("8c.3"),
            "1,000 clients that fail together must come back at different times, but after attempt "
            "{} all wait {} to {} ms",
            number, least / 1ms, greatest / 1ms);

    limit = std::min<Clock::duration>(2 * limit, config.max_delay);
  }
}

GRADED_TEST(Retries, BackoffWithJitter, 3,
            "the delay before a retry is random, with a limit that doubles up to max_delay" +
                cite("8c.3")) {
  expect_delays(/*first_delay=*/25ms, /*max_delay=*/1s);
  expect_delays(/*first_delay=*/drawn_up_to(700) * 1ms, /*max_delay=*/1min);
  expect_delays(/*first_delay=*/3s, /*max_delay=*/2s);
  expect_delays(/*first_delay=*/30ms, /*max_delay=*/10min);
}

/// We predict the next delay using a second policy with the same seed, and put the deadline exactly
/// there.
void expect_no_retry_at_the_deadline() {
  const auto same_seed = make_retry_policy({}, grading::seed());
  const auto policy = make_retry_policy({}, grading::seed());
  for (AnyRetryPolicy* const each : {same_seed.get(), policy.get()}) each->begin(now);

  const Clock::duration left = same_seed->retry({.deadline = later}, now).value_or(0s);
  const auto delay = policy->retry({.deadline = now + left}, now);
  require(!delay || *delay < left, cite("8c.4"),
          "a request has {} us left, so it must not be sent again after {} us", left / 1us,
          delay.value_or(0s) / 1us);

  require(!policy->retry({.deadline = now - 1s}, now), cite("8c.4"),
          "the deadline has passed, so the request must be given up, but it is sent again");
}

/// Checks that a deadline denies the retries whose delays are too long, without changing the
/// distribution of delays.
void expect_deadline_preserves_delays(std::uint32_t number, Clock::duration left) {
  const auto policy = make_retry_policy(
      {.max_attempts = 10, .min_budget = 10'000, .first_delay = 100ms}, grading::seed());

  int short_enough = 0;
  int repeated = 0;
  for (int i = 0; i < 2'000; ++i) {
    policy->begin(now);
    const bool was_sent = i % 2 == 0;
    FailedAttempt attempt{
        .number = number, .is_idempotent = was_sent, .was_sent = was_sent, .deadline = later};
    short_enough += policy->retry(attempt, now) < left;

    attempt.deadline = now + left;
    const auto delay = policy->retry(attempt, now);
    require(!delay || *delay < left, cite("8c.4"),
            "a request has {} ms left, so it must not be sent again after {} ms", left / 1ms,
            delay.value_or(0s) / 1ms);
    repeated += delay.has_value();
  }

  // For a correct policy, the probability of a larger difference is below 2 * exp(-250^2 / 2000) =
  // 1e-13 (Hoeffding).
  constexpr int tolerance = 250;
  require(std::abs(repeated - short_enough) <= tolerance, cite("8c.3", "8c.4"),
          "{} of 2,000 backoff delays are shorter than {} ms, so about as many of 2,000 requests "
          "with that much time left must be retried, but {} were",
          short_enough, left / 1ms, repeated);
}

GRADED_TEST(Retries, NothingAfterTheDeadline, 4,
            "no attempt starts at or after the deadline of its request" + cite("8c.4")) {
  for (const Clock::duration left :
       {1ms, 30ms, 70ms, 101ms, drawn_up_to(400) * 1ms, 600ms, 801ms}) {
    for (const std::uint32_t number : {1, 4}) expect_deadline_preserves_delays(number, left);
  }
  expect_no_retry_at_the_deadline();
}

}  // namespace
}  // namespace octet::service::grader
