#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/interleave.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/random.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

/// Imitates two threads that take turns calling the limiter. One thread's `now` is always 1 ms
/// behind the other's.
GRADED_TEST(RateLimit, TimesMayArriveOutOfOrder, 1,
            "a call with a slightly earlier time earns no extra tokens" + cite("8f.6")) {
  const auto limiter = make_rate_limiter({.burst = 20, .per_second = 10});
  int admitted = 0;
  for (int i = 0; i < 10'000; ++i) {
    admitted += limiter->admits("203.0.113.7", Clock::time_point(1h) - i % 2 * 1ms);
  }

  // The bucket holds 20 tokens. A limiter may lose two by rounding against the client.
  constexpr int min_admitted = 18;
  constexpr int max_admitted = 20;
  require(admitted >= min_admitted && admitted <= max_admitted, cite("8f.6"),
          "calls alternate between two times 1 ms apart, and burst is 20, so about 20 requests "
          "must be admitted, but {} were",
          admitted);
}

int count_admitted(AnyRateLimiter& limiter, std::uint64_t requests, Clock::time_point now) {
  int admitted = 0;
  for (std::uint64_t i = 0; i < requests; ++i) admitted += limiter.admits("a", now);
  return admitted;
}

GRADED_TEST(RateLimit, NeverMoreThanTheBucketHolds, 3,
            "in any period t, a client gets at most burst + per_second * t requests" +
                cite("8f.6")) {
  const RateConfig config{.burst = 20, .per_second = 10};
  const auto limiter = make_rate_limiter(config);
  Random random(grading::seed(), "clients");
  Clock::time_point now = Clock::time_point(1h);
  std::vector<Clock::time_point> admitted;

  for (int i = 0; i < 20'000; ++i) {
    // Requests are up to 60 ms apart, with an occasional pause that refills the bucket.
    now += random.below(100) == 0 ? Clock::duration(5s) : Clock::duration(random.below(60'000'000));
    limiter->admits("203.0.113.9", now);
    if (limiter->admits("203.0.113.7", now)) admitted.push_back(now);
  }

  constexpr double rounding_error = 1e-6;
  // Checking only periods with this many admissions or fewer keeps the test fast.
  constexpr std::size_t max_run = 400;
  const Citation rule = cite("8f.6").as(FailureKind::safety);
  for (std::size_t begin = 0; begin < admitted.size(); ++begin) {
    for (std::size_t end = begin; end < admitted.size() && end < begin + max_run; ++end) {
      const double seconds = std::chrono::duration<double>(admitted[end] - admitted[begin]).count();
      const auto count = static_cast<double>(end - begin + 1);
      require(count <= config.burst + config.per_second * seconds + rounding_error, rule,
              "within {:.3f} s, a client is allowed at most {:.1f} requests, but {} were admitted",
              seconds, config.burst + config.per_second * seconds, count);
    }
  }

  require(!admitted.empty(), cite("8f.6"), "a client must get some requests, but none is admitted");
}

/// Each round drains part of a full bucket, idles, and then requests a whole burst. Other clients
/// call in between to trigger any cleanup of idle buckets.
GRADED_TEST(
    RateLimit, PartialBucketsAreRemembered, 1,
    "a bucket that is partly empty refills at the configured rate, even while its client is idle" +
        cite("8f.6")) {
  Random random(grading::seed(), "rests");
  for (const RateConfig config :
       {RateConfig{.burst = 20, .per_second = 10}, RateConfig{.burst = 50, .per_second = 300},
        RateConfig{.burst = 150, .per_second = 1}}) {
    const auto limiter = make_rate_limiter(config);
    const std::uint64_t fill_ms = 1'000 * config.burst / config.per_second;
    Clock::time_point now = Clock::time_point(1h);
    for (int round = 0; round < 100; ++round) {
      now += 1h;
      limiter->admits("b", now);
      now += random.below(fill_ms) * 1ms;

      const auto first = static_cast<std::uint32_t>(1 + random.below(config.burst));
      int admitted = count_admitted(*limiter, first, now);

      const std::uint64_t idle_ms = random.below(fill_ms);
      now += idle_ms * 1ms;
      const int other_clients = round == 0 ? 2'000 : 1;
      for (int i = 0; i < other_clients; ++i) limiter->admits(std::to_string(i), now);
      admitted += count_admitted(*limiter, config.burst, now);

      const double refilled = static_cast<double>(config.per_second * idle_ms) / 1'000;
      const double allowance = config.burst + std::min<double>(refilled, first);
      // A fraction of a token admits no request, so up to one token may go unused.
      constexpr double rounding_error = 1e-3;
      constexpr double max_unused = 1.001;
      require(admitted <= allowance + rounding_error && admitted >= allowance - max_unused,
              cite("8f.6"),
              "a client sends two batches of requests {} ms apart; with burst = {} and per_second "
              "= {}, {:.1f} requests in total must be admitted, but {} were",
              idle_ms, config.burst, config.per_second, allowance, admitted);
    }
  }
}

GRADED_TEST(RateLimit, BusyClientsGetTheirRate, 2,
            "a client that sends constantly gets its full rate, and an idle one saves up a burst" +
                cite("8f.6")) {
  for (const Clock::duration pause :
       {Clock::duration(1ms), Clock::duration(333us), Clock::duration(70ms)}) {
    const auto limiter = make_rate_limiter({.burst = 5, .per_second = 10});
    Clock::time_point now = Clock::time_point(1h);
    int admitted = 0;
    for (; now < Clock::time_point(1h) + 20s; now += pause) admitted += limiter->admits("a", now);

    // The burst and 20 s of tokens make 205 (8f.6). Rounding may cost a few, or add one.
    constexpr int min_admitted = 198;
    constexpr int max_admitted = 206;
    require(admitted >= min_admitted && admitted <= max_admitted, cite("8f.6"),
            "a client sends a request every {} us for 20 s, so about 205 must be admitted, but {} "
            "were",
            pause / 1us, admitted);

    now += 1h;
    const int burst = count_admitted(*limiter, /*requests=*/100, now);
    require(burst == 5, cite("8f.6"),
            "after an idle hour, a burst of 5 requests must pass, but {} do", burst);
  }

  // The second burst comes 2^32 ms after the first, which a 32-bit timestamp can't tell apart.
  const auto large = make_rate_limiter({.burst = 5'000, .per_second = 1});
  for (const Clock::duration time : {3'600'000ms, 3'600'000ms + 4'294'967'296ms}) {
    const int burst = count_admitted(*large, 5'001, Clock::time_point(time));
    require(burst == 5'000, cite("8f.6"), "a full bucket holds 5,000 tokens, but {} requests pass",
            burst);
  }

  // At high rates, a token takes less than a millisecond to earn.
  for (const std::uint32_t rate : {7, 600, 4'000, 7'000}) {
    const auto limiter = make_rate_limiter({.burst = 5, .per_second = rate});
    std::uint32_t admitted = 0;
    for (int i = 0; i < 10'000; ++i) {
      admitted += limiter->admits("a", Clock::time_point(1h) + i * 100us);
    }
    require(admitted >= rate && admitted <= rate + 5, cite("8f.6"),
            "a client sends requests nonstop for 1 s; with burst = 5 and per_second = {}, about {} "
            "must be admitted, but {} were",
            rate, rate + 4, admitted);
  }
}

GRADED_TEST(RateLimit, EachClientHasItsOwnBucket, 1,
            "each of 5,000 clients has its own bucket" + cite("8f.6")) {
  const auto strict = make_rate_limiter({.burst = 1, .per_second = 1});
  for (int i = 0; i < 10'000; ++i) {
    const std::string client = fmt::format("2001:db8:1:2:3:4:5:{}", i % 5'000);
    require(strict->admits(client, Clock::time_point(1h)) == (i < 5'000), cite("8f.6"),
            "5,000 clients send two requests each, and each has its own bucket of one token, so "
            "client {} must {}",
            client, i < 5'000 ? "be admitted the first time" : "be rejected the second time");
  }
}

/// Races two threads for the only token in a new bucket and returns how many are admitted. We
/// suspend the first thread at the given memory allocation, where it might be about to create the
/// bucket.
int race_for_new_bucket(int allocation) {
  const auto limiter = make_rate_limiter({.burst = 1, .per_second = 1});
  const auto try_acquire = [&] { return limiter->admits("a", Clock::time_point(1h)) ? 1 : 0; };
  int first = 0;
  int second = 0;

  grading::interleave(allocation, [&] { first = try_acquire(); }, [&] { second = try_acquire(); });
  return first + second;
}

GRADED_TEST(RateLimit, ThreadsShareABucket, 1,
            "a client gets no extra requests when several threads call the limiter concurrently" +
                cite("8f.6")) {
  for (int allocation = 1; allocation <= 5; ++allocation) {
    const int admitted = race_for_new_bucket(allocation);
    require(admitted == 1, cite("8f.6"),
            "two threads raced for a client's only token, so exactly one request must be admitted, "
            "but {} were",
            admitted);
  }
}

}  // namespace
}  // namespace octet::service::grader
