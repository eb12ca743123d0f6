#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/cost.h"
#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/health/breaker_fixture.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/text/count_of.h"
#include "stage8-capstone/api/solution.h"
#include "testing/random.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

GRADED_TEST(Breaker, OpensWhenManyRequestsFail, 4,
            "the breaker opens once enough requests have failed, and no earlier" + cite("8b.5")) {
  BreakerFixture one;
  one.run("---------");
  one.expect_admitted(100, "9 requests have failed, and min_requests is 10" + cite("8b.5"));
  one.run("+");
  one.expect_admitted(
      0, "9 requests failed, and then a success brought the total to min_requests = 10" +
             cite("8b.5"));

  BreakerFixture many;
  many.run("+-+-+-+-+-");
  many.expect_admitted(0, "half of 10 requests have failed" + cite("8b.5"));
  many.now += 4s;
  many.expect_admitted(0, "open_time is 5 s, and 4 s have passed" + cite("8b.6"));

  BreakerFixture nearly;
  nearly.run("++++++----");
  nearly.expect_admitted(100,
                         "4 of 10 requests have failed, and failure_percent is 50" + cite("8b.5"));
  nearly.run(std::string(45, '+') + std::string(46, '-'));
  nearly.expect_admitted(
      100, "50 of 101 requests have failed, and failure_percent is 50" + cite("8b.5"));
  nearly.run("-");
  nearly.expect_admitted(0, "51 of 102 requests have failed" + cite("8b.5"));

  const auto least = static_cast<std::uint32_t>(2 + grading::seed() % 97);
  BreakerFixture drawn({.min_requests = least});
  drawn.run(std::string(least, '-'));
  drawn.expect_admitted(
      0, fmt::format("min_requests = {} requests have failed", least) + cite("8b.5"));
}

/// Sends 100 requests per window, which succeed for over three windows and then all fail.
void expect_steady_traffic_to_be_forgotten(Clock::duration window) {
  BreakerFixture fixture(
      {.window = window, .open_time = window});  // the next request finds it open
  grading::log_step(
      "100 requests arrive per window, of which the first 337 succeed and the rest fail");
  for (int i = 0; i < 337; ++i, fixture.now += window / 100) {
    fixture.finish(fixture.must_admit(), '+');
  }

  int failures = 0;
  for (; failures < 100; ++failures, fixture.now += window / 100) {
    const std::vector<Ticket> tickets = fixture.admit_100();
    if (tickets.size() < 100) break;
    fixture.finish(tickets[0], '-');
  }

  // With an exact window, the 50th failure opens the breaker. The lesson allows results to be
  // forgotten a tenth of the window too early or too late, which shifts that by about five.
  constexpr int min_failures = 44;
  constexpr int max_failures = 57;
  require(failures >= min_failures && failures <= max_failures, cite("8b.5"),
          "with 100 results per {} ms window, about 50 failures after a long run of successes must "
          "open the breaker, but it let {} requests fail",
          window / 1ms, failures);
  if (window == 1h) grading::log_cost("failures", failures);
}

GRADED_TEST(Breaker, OldResultsDoNotCount, 1,
            "results older than the window no longer count after an idle period" + cite("8b.5")) {
  BreakerFixture idle({.min_requests = 2});
  for (int second = 0; second < 10; ++second, idle.now += 1s) idle.run("+++");
  const Ticket slow = idle.must_admit();

  idle.now += 20s;
  grading::log_step("a request that was admitted 20 s ago fails");
  idle.finish(slow, '-');
  idle.run("-");
  idle.expect_admitted(
      0, "the window is 10 s, min_requests is 2, and both results of the last 20 s are failures" +
             cite("8b.5"));
}

GRADED_TEST(Breaker, TheWindowSlides, 1,
            "under steady traffic, old results gradually drop out of the window" + cite("8b.5")) {
  for (const Clock::duration window : {700ms, 10'000ms, 3'600'000ms}) {
    expect_steady_traffic_to_be_forgotten(window);
  }
}

GRADED_TEST(Breaker, ClientErrorsDoNotCount, 1,
            "client errors count neither as successes nor as failures" + cite("8b.5")) {
  BreakerFixture fixture;
  fixture.run(std::string(200, '4'));
  fixture.run("-----");
  fixture.expect_admitted(100, "200 requests were client errors and 5 have failed" + cite("8b.5"));
  fixture.run("44444----");
  fixture.expect_admitted(
      100, "9 requests have failed, and all others were client errors" + cite("8b.5"));
  fixture.run("-");
  fixture.expect_admitted(
      0, "10 requests have failed, and all others were client errors" + cite("8b.5"));
}

GRADED_TEST(
    Breaker, TrialsCloseOrReopen, 1,
    "after `open_time`, a breaker admits only its trials, and closes once all have succeeded" +
        cite("8b.6")) {
  BreakerFixture fixture;
  fixture.run("----------");
  fixture.now += 4s;
  fixture.expect_admitted(0, "open_time is 5 s, and 4 s have passed" + cite("8b.6"));

  fixture.now += 2s;
  std::vector<Ticket> trials =
      fixture.expect_admitted(2, "open_time is over, and trial_requests is 2" + cite("8b.6"));
  fixture.finish_trial(trials[0], '+');
  fixture.now += 10s;
  fixture.expect_admitted(0, "one of the two trials is still in flight" + cite("8b.6"));
  fixture.finish_trial(trials[1], '-');
  fixture.now += 4s;
  fixture.expect_admitted(0, "a trial failed 4 s ago, and open_time is 5 s" + cite("8b.6"));

  fixture.now += 2s;
  trials = fixture.expect_admitted(2, "another open_time is over" + cite("8b.6"));
  fixture.finish_trial(trials[0], '+');
  fixture.expect_admitted(0, "only one of the two new trials has succeeded" + cite("8b.6"));
  fixture.finish_trial(trials[1], '+');
  fixture.expect_admitted(100, "both trials have succeeded" + cite("8b.6"));
}

GRADED_TEST(Breaker, AClientErrorFreesATrial, 1,
            "a trial request that ends in a client error makes room for another trial" +
                cite("8b.6")) {
  BreakerFixture trial;

  trial.run("----------");

  trial.now += 6s;
  for (int i = 0; i < 10; ++i) {
    for (const Ticket ticket : trial.admit_100()) trial.finish_trial(ticket, '4');
  }
  trial.expect_admitted(
      2, "all trial requests were client errors, so the host must be tried again" + cite("8b.6"));
}

/// Repeatedly opens and closes a breaker that should trip when `threshold` out of `min_requests`
/// results are failures. If `has_stale_results`, we finish a request from an earlier state before
/// each check, which must have no effect.
void play_rounds(const BreakerConfig& config, std::size_t threshold, bool has_stale_results) {
  // A breaker that counts in buckets may be off by a tenth of the window in either direction.
  const Clock::duration surely_within_window = config.window * 89 / 100;
  const Clock::duration surely_beyond_window = config.window * 111 / 100;

  BreakerFixture fixture(config);
  Random random(grading::seed(), "breaker");
  std::vector<std::pair<Ticket, const char*>> old;  // each with the kind of its request

  const auto expect = [&](std::size_t count, const Violation& why) {
    if (!old.empty()) {
      std::swap(old[random.below(old.size())], old.back());
      const char result = "+-4"[random.below(3)];
      const auto [ticket, kind] = old.back();
      if (has_stale_results) fixture.finish_stale(ticket, kind, result);
      old.pop_back();
    }
    return fixture.expect_admitted_quietly(count, why);
  };

  for (int round = 0; round < 20; ++round) {
    // 1. Report min_requests results within 89% of a window, with either just enough failures to
    //    trip or one too few. In the latter case, let the results expire.
    const bool opens = random.below(3) != 0;
    const std::size_t failures = opens ? threshold : threshold - 1;
    std::vector<char> results(config.min_requests, '+');
    std::fill_n(results.begin(), failures, '-');
    grading::shuffle(results, random);

    std::vector<Ticket> slow =
        expect(100, "the breaker must be closed" + cite("8b.5", "8b.6", "8b.7"));
    fixture.run({results.begin(), results.end() - 1});
    fixture.now += surely_within_window;
    expect(100, fmt::format("the window must hold {}, and min_requests is {}",
                            count_of(results.size() - 1, "result"), results.size()) +
                    cite("8b.5", "8b.6", "8b.7"));
    fixture.finish(fixture.must_admit(), results.back());
    fixture.log(fmt::format("a request {}; {} of {} have failed, so it must {}",
                            verb_of(results.back()), failures, results.size(),
                            opens ? "open" : "stay closed"));
    if (!opens) fixture.now += surely_beyond_window;

    const char* kind = "request";  // of those in `slow`
    for (bool is_open = opens; is_open; kind = "trial") {
      // 2. While open, the breaker rejects everything until open_time has passed.
      slow.resize(std::min<std::size_t>(slow.size(), 20));
      for (const Ticket ticket : slow) old.emplace_back(ticket, kind);
      expect(0, "the breaker has just had to open" + cite("8b.5", "8b.6", "8b.7"));
      fixture.now += config.open_time - 1ms;
      expect(0, "1 ms of open_time is left" + cite("8b.6", "8b.7"));
      fixture.now += 2ms + random.below(2) * 1h;
      slow = expect(config.trial_requests, "open_time is over" + cite("8b.6", "8b.7"));
      fixture.log(
          fmt::format("open_time is over, and it admits {}", count_of(slow.size(), "trial")));

      // 3. Finish the trials one by one. A failure reopens the breaker and repeats step 2.
      for (is_open = false; !is_open && !slow.empty(); slow.pop_back()) {
        fixture.now += random.below(2) * 1h;
        expect(0, "the trial requests have not all finished" + cite("8b.6", "8b.7"));
        if (random.below(3) == 0) {
          fixture.finish_trial(slow.back(), '4', ", so another must take its place");
          slow.back() = expect(1, "a trial has ended with a client error" + cite("8b.6"))[0];
        }

        is_open = random.below(2UL * config.trial_requests) == 0;
        if (is_open) {
          fixture.finish_trial(slow.back(), '-', ", so it must reopen");
        } else {
          fixture.finish_trial(slow.back(), '+',
                               slow.size() == 1 ? ", so it must close and forget results" : "");
        }
      }
    }
  }
}

/// Plays the rounds without stale results first, so that a report mentions those only if they
/// matter.
void expect_rounds(const BreakerConfig& config, std::size_t threshold) {
  play_rounds(config, threshold, /*has_stale_results=*/false);
  try {
    play_rounds(config, threshold, /*has_stale_results=*/true);
  } catch (const grading::Failed& failed) {
    grading::fail(failed.violation +
                  "\nThe same steps pass without the stale results, which must be ignored.");
  }
}

GRADED_TEST(Breaker, HalfOpen, 4,
            "a half-open breaker admits a few trial requests, whose results close or reopen it" +
                cite("8b.6")) {
  const auto count = static_cast<std::uint32_t>(3 + (grading::seed() - 1) % 89);
  BreakerFixture fixture({.trial_requests = count});
  fixture.run("----------");

  fixture.now += 6s;
  std::vector<Ticket> trials = fixture.expect_admitted(count, "open_time is over" + cite("8b.6"));

  fixture.finish_trial(trials[0], '+');
  fixture.finish_trial(trials[1], '-');
  fixture.expect_admitted(
      0, "a trial request has failed, so the breaker must be open again" + cite("8b.6"));

  fixture.now += 6s;
  const Ticket late = trials[2];
  trials = fixture.expect_admitted(count, "another open_time is over" + cite("8b.6"));

  grading::log_step("the next result belongs to a slow trial from the first round");
  fixture.finish_trial(late, '-');
  for (std::size_t i = 0; i + 1 < count; ++i) fixture.finish_trial(trials[i], '+');
  fixture.expect_admitted(0, "a trial of the second round is still in flight" + cite("8b.7"));

  fixture.finish_trial(trials.back(), '+');
  fixture.expect_admitted(100,
                          "all trials of the second round have succeeded, and only a late one of "
                          "the first round has failed" +
                              cite("8b.7", "8b.6"));
  fixture.run("---------");
  fixture.expect_admitted(100, "9 requests have failed since the trials succeeded" + cite("8b.6"));
}

GRADED_TEST(Breaker, StaleResults, 2,
            "only the results of requests admitted in the current state open or close the breaker" +
                cite("8b.5", "8b.6", "8b.7")) {
  expect_rounds({}, /*threshold=*/5);
  expect_rounds({.min_requests = 7,
                 .failure_percent = 30,
                 .window = 700ms,
                 .open_time = 1'900ms,
                 .trial_requests = 3},
                /*threshold=*/3);
  expect_rounds({.min_requests = 3,
                 .failure_percent = 100,
                 .window = 100h,
                 .open_time = 250ms,
                 .trial_requests = 1},
                /*threshold=*/3);
  expect_rounds(
      {.min_requests = 1, .failure_percent = 1, .window = 3s, .open_time = 2h, .trial_requests = 5},
      /*threshold=*/1);
  expect_rounds({.min_requests = 300,
                 .failure_percent = 33,
                 .window = 45s,
                 .open_time = 7s,
                 .trial_requests = 4},
                /*threshold=*/99);
}

}  // namespace
}  // namespace octet::service::grader
