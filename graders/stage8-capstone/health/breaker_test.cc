#include <fmt/format.h>

#include <chrono>
#include <string>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::trial {
namespace {

using namespace std::chrono_literals;

/// A breaker and the time.
class Rig {
 public:
  explicit Rig(BreakerConfig config = {}) : breaker_(make_breaker(config)) {}

  /// Requests that end at once: '+' is a success, '-' a failure, '4' an error of the client.
  void run(const std::string& results) {
    grading::tell(fmt::format("at {} s, requests end: {}", (now - begin) / 1s, results));
    for (const char result : results) finish(admitted(), result);
  }

  Ticket admitted(
      const char* why = "the breaker is closed and must admit the request, but it refuses (8b.5)") {
    const auto ticket = breaker_->admit(now);
    require(ticket.has_value(), "{}", why);
    return *ticket;
  }

  void finish(Ticket ticket, char result) {
    breaker_->finished(ticket,
                       result == '+'   ? Outcome::success
                       : result == '-' ? Outcome::failure
                                       : Outcome::client_error,
                       now);
  }

  /// The tickets of those that are admitted of 100 requests at this moment.
  std::vector<Ticket> admit_100() {
    std::vector<Ticket> tickets;
    for (int i = 0; i < 100; ++i) {
      if (const auto ticket = breaker_->admit(now)) tickets.push_back(*ticket);
    }
    return tickets;
  }

  void expect_admitted(std::size_t count, const std::string& why) {
    const std::size_t admitted = admit_100().size();
    require(admitted == count, "{}; of 100 requests {} must be admitted, but {} are", why, count,
            admitted);
  }

  static constexpr Clock::time_point begin = Clock::time_point(1h);
  Clock::time_point now = begin;

 private:
  std::unique_ptr<AnyBreaker> breaker_;
};

GRADED_TEST(Breaker, OpensWhenManyRequestsFail, 2,
            "the breaker opens when enough requests fail, and not before (8b.5)") {
  Rig one;
  one.run("---------");
  one.expect_admitted(100, "9 requests have failed, and min_requests is 10 (8b.5)");
  Rig rare;
  for (int i = 0; i < 50; ++i) rare.run("++-");
  rare.expect_admitted(100,
                       "a third of 150 requests have failed, and failure_percent is 50 (8b.5)");
  Rig many;
  many.run("+-+-+-+-+-");
  many.expect_admitted(0, "half of 10 requests have failed (8b.5)");
  many.now += 4s;
  many.expect_admitted(0, "open_time is 5 s, and 4 s have passed (8b.6)");
  Rig strict({.min_requests = 1, .failure_percent = 100});
  strict.run("-");
  strict.expect_admitted(0, "one request has failed, and min_requests is 1 (8b.5)");
  Rig nearly;
  nearly.run("++++++----");
  nearly.expect_admitted(100, "4 of 10 requests have failed, and failure_percent is 50 (8b.5)");
  nearly.run(std::string(45, '+') + std::string(46, '-'));
  nearly.expect_admitted(100, "50 of 101 requests have failed, and failure_percent is 50 (8b.5)");
  nearly.run("-");
  nearly.expect_admitted(0, "51 of 102 requests have failed (8b.5)");
  Rig early;
  early.run("-----+++++");
  early.expect_admitted(0,
                        "half of 10 requests have failed, although the last ones have not (8b.5)");
}

GRADED_TEST(Breaker, OldResultsDoNotCount, 1, "results older than the window do not count (8b.5)") {
  Rig rig;
  rig.run("---------");
  rig.now += 12s;
  rig.run("---------");
  rig.expect_admitted(100, "9 requests have failed in the last 10 s (8b.5)");
  Rig other;
  other.run("+");
  other.now += 9s;
  other.run("-----");
  other.now += 3s;
  other.run("-----");
  other.expect_admitted(0, "10 requests have failed within 3 s (8b.5)");
  Rig patient({.window = 100s});
  patient.run(std::string(50, '+'));
  patient.now += 30s;
  patient.run("-----");
  patient.now += 85s;
  patient.run("-----");
  patient.expect_admitted(0,
                          "the window has 100 s, and all 10 requests within it have failed (8b.5)");
  Rig idle({.min_requests = 2});
  for (int second = 0; second < 10; ++second, idle.now += 1s) idle.run("+++");
  const Ticket slow = idle.admitted();
  idle.now += 20s;
  idle.finish(slow, '-');
  idle.finish(idle.admitted(), '-');
  idle.expect_admitted(0,
                       "min_requests is 2, and both results of the last 20 s are failures (8b.5)");
}

GRADED_TEST(Breaker, ClientsMakeErrors, 1, "errors of clients say nothing about the host (8b.5)") {
  Rig rig;
  rig.run(std::string(200, '4'));
  rig.run("-----");
  rig.expect_admitted(100, "200 requests were wrong and 5 have failed (8b.5)");
  rig.run("44444----");
  rig.expect_admitted(100, "9 requests have failed, and all others were wrong (8b.5)");
  rig.run("-");
  rig.expect_admitted(0, "10 requests have failed, and all others were wrong (8b.5)");
  Rig trial;
  trial.run("----------");
  trial.now += 6s;
  for (int i = 0; i < 10; ++i) {
    for (const Ticket ticket : trial.admit_100()) trial.finish(ticket, '4');
  }
  trial.expect_admitted(2, "all trial requests were wrong, so the host must be tried again (8b.6)");
  const char* const trial_is_due = "the breaker must admit another trial, but it refuses (8b.6)";
  Rig mixed;
  const Ticket early = mixed.admitted();
  mixed.run("----------");
  mixed.now += 6s;
  for (const char result : {'+', '4'}) mixed.finish(mixed.admitted(trial_is_due), result);
  const Ticket last = mixed.admitted(trial_is_due);
  mixed.finish(early, '4');
  mixed.expect_admitted(0, "one trial has succeeded, and the other one is in flight (8b.6, 8b.7)");
  mixed.finish(last, '+');
  mixed.expect_admitted(100, "two trials have succeeded, and one between them was wrong (8b.6)");
}

/// Clients ask all the time. The breaker opens three times: twice after a failed trial.
void expect_whole_open_times() {
  Rig rig({.open_time = 20s, .trial_requests = 1});
  rig.run("----------");
  for (const char result : {'-', '-', '+'}) {
    for (int second = 0; second < 20; ++second, rig.now += 1s) {
      rig.expect_admitted(0,
                          "open_time is 20 s, and less has passed since the last failure (8b.6)");
    }
    rig.now += 1s;
    const std::vector<Ticket> trials = rig.admit_100();
    require(trials.size() == 1,
            "the breaker has refused requests for all of open_time; now 1 of 100 must be admitted "
            "as a trial, but {} are (8b.6)",
            trials.size());
    rig.now += 3s;
    rig.finish(trials[0], result);
  }
  rig.run("----------");
  rig.expect_admitted(0, "10 requests have failed since the breaker closed (8b.5)");
}

GRADED_TEST(Breaker, AFewTrials, 2,
            "a half-open breaker admits a few requests, whose results close or open it (8b.6)") {
  Rig rig({.trial_requests = 3});
  rig.run("----------");
  rig.now += 6s;
  std::vector<Ticket> trials = rig.admit_100();
  require(trials.size() == 3,
          "after open_time, 3 of 100 requests must be admitted as a trial, but {} are (8b.6)",
          trials.size());
  rig.finish(trials[0], '+');
  rig.finish(trials[1], '-');
  rig.expect_admitted(0, "a trial request has failed, so the breaker is open again (8b.6)");
  rig.now += 6s;
  const Ticket late = trials[2];
  trials = rig.admit_100();
  require(trials.size() == 3, "after another open_time, there must be another trial (8b.6)");
  rig.finish(late, '-');
  rig.finish(trials[0], '+');
  rig.finish(trials[1], '+');
  rig.expect_admitted(0,
                      "a request of the first trial has failed late, which changes nothing, and "
                      "one of the second one is still in flight (8b.7)");
  rig.finish(trials[2], '+');
  rig.expect_admitted(100, "all trial requests have succeeded, so the breaker is closed (8b.6)");
  rig.run("---------");
  rig.expect_admitted(100, "9 requests have failed since the breaker closed (8b.6)");
  expect_whole_open_times();
}

GRADED_TEST(Breaker, ResultsOfEarlierTimes, 1,
            "the result of a request from before the breaker opened changes nothing (8b.7)") {
  Rig rig;
  const std::vector<Ticket> slow = rig.admit_100();
  rig.run("----------");
  for (std::size_t i = 0; i < 30; ++i) rig.finish(slow[i], '+');
  rig.expect_admitted(0, "requests from before have succeeded, but the breaker is open (8b.7)");
  rig.now += 4s;
  rig.finish(slow[30], '-');
  rig.now += 2s;
  const std::vector<Ticket> trials = rig.admit_100();
  require(!trials.empty(), "open_time is over, and a late result must not begin it again (8b.7)");
  for (std::size_t i = 31; i < 60; ++i) rig.finish(slow[i], '+');
  require(rig.admit_100().empty(),
          "the trial requests are still in flight; results from before must not close the breaker "
          "(8b.7)");
  for (std::size_t i = 60; i < 80; ++i) rig.finish(slow[i], '-');
  for (const Ticket ticket : trials) rig.finish(ticket, '+');
  for (std::size_t i = 80; i < 100; ++i) rig.finish(slow[i], '-');
  rig.expect_admitted(100, "the trial has succeeded, and only older requests have failed (8b.7)");
  rig.run("-");
  rig.expect_admitted(100, "one request has failed since the breaker closed (8b.6)");
}

}  // namespace
}  // namespace octet::service::trial
