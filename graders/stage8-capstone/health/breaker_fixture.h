#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {

/// The tests write a result as one character: '+' is a success, '-' a failure, and '4' a client
/// error.
inline const char* verb_of(char result) {
  return result == '+' ? "succeeds" : result == '-' ? "fails" : "gets a 404";
}

/// Drives a circuit breaker using a manually advanced clock.
class BreakerFixture {
 public:
  explicit BreakerFixture(BreakerConfig config = {}) : breaker_(make_breaker(config)) {
    grading::log_step(
        fmt::format("a new breaker has min_requests {}, failure_percent {}, window {} s, open_time "
                    "{} s and trial_requests {}",
                    config.min_requests, config.failure_percent, seconds(config.window),
                    seconds(config.open_time), config.trial_requests));
  }

  void log(const std::string& event) const {
    grading::log_step(fmt::format("at {} s, {}", seconds(now - begin), event));
  }

  /// Admits and finishes one request per result. Only those that were admitted appear in the log.
  void run(const std::string& results) {
    std::string ended;
    for (const char result : results) {
      const auto ticket = breaker_->admit(now);
      if (!ticket) break;
      finish(*ticket, result);
      ended += result;
    }

    log_results(ended);
    if (ended != results) fail_for_rejection();
  }

  Ticket must_admit() {
    const auto ticket = breaker_->admit(now);
    if (!ticket) fail_for_rejection();
    return *ticket;
  }

  void finish(Ticket ticket, char result) {
    breaker_->finished(ticket,
                       result == '+'   ? Outcome::success
                       : result == '-' ? Outcome::failure
                                       : Outcome::client_error,
                       now);
  }

  /// Like finish(), but logs the result, followed by its `consequence`.
  void finish_trial(Ticket ticket, char result, const char* consequence = "") {
    log(fmt::format("a trial {}{}", verb_of(result), consequence));
    finish(ticket, result);
  }

  /// Like finish(), for a ticket from before the last state change. `kind` is "request" or "trial".
  void finish_stale(Ticket ticket, const char* kind, char result) {
    log(fmt::format("a stale {} with ticket {} {}", kind, ticket.number, verb_of(result)));
    finish(ticket, result);
  }

  /// Offers 100 simultaneous requests and returns the tickets issued.
  std::vector<Ticket> admit_100() {
    std::vector<Ticket> tickets;
    for (int i = 0; i < 100; ++i) {
      if (const auto ticket = breaker_->admit(now)) tickets.push_back(*ticket);
    }
    return tickets;
  }

  std::vector<Ticket> expect_admitted(std::size_t count, const Violation& why) {
    std::vector<Ticket> tickets = expect_admitted_quietly(count, why);
    log_admitted(count);
    return tickets;
  }

  /// Like expect_admitted(), but logs the requests only if the check fails.
  std::vector<Ticket> expect_admitted_quietly(std::size_t count, const Violation& why) {
    std::vector<Ticket> tickets = admit_100();
    if (tickets.size() == count) return tickets;

    log_admitted(tickets.size());
    grading::fail(why + fmt::format("; of 100 requests {} must be admitted, but {} are", count,
                                    tickets.size()));
  }

  static constexpr Clock::time_point begin = Clock::time_point(std::chrono::hours(1));
  Clock::time_point now = begin;

 private:
  static double seconds(Clock::duration time) {
    return std::chrono::duration<double>(time).count();
  }

  void log_results(const std::string& results) const {
    constexpr std::size_t max_listed = 12;  // more would not fit on the line
    if (results.size() > max_listed) {
      log(fmt::format("{} requests succeed, {} fail and {} get a 404",
                      std::ranges::count(results, '+'), std::ranges::count(results, '-'),
                      std::ranges::count(results, '4')));
    } else if (results.size() == 1) {
      log(fmt::format("a request {}", verb_of(results.front())));
    } else if (results.find('4') != results.npos) {
      log("requests succeed (+), fail (-) or get a 404 (4): " + results);
    } else if (!results.empty()) {
      log("requests succeed (+) or fail (-): " + results);
    }
  }

  void log_admitted(std::size_t count) const {
    log(fmt::format("100 requests arrive, and admit() lets {} through", count));
  }

  [[noreturn]] void fail_for_rejection() const {
    log("admit() rejects a request");
    grading::fail("the breaker must be closed, but admit() rejects a request" + cite("8b.5"));
  }

  std::unique_ptr<AnyBreaker> breaker_;
};

}  // namespace octet::service::grader
