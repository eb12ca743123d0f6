#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "graders/stage8-capstone/load.h"
#include "runtime/violation.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {

/// Simulates a server behind a student's controller under open-loop load, checking 8j.1 at every
/// event, along with 8j.6 if the test's claim cites that rule.
class LoadedServer {
 public:
  struct Setup {
    std::size_t workers = 1;
    Duration timeout;       // how long a client waits
    Duration service_time;  // mean; each request takes 50% to 150% of this
    int attempts = 1;       // maximum per client; an unserved client retries after `timeout`
  };

  /// Part of a run. The unit of time is Setup::timeout, which is also one column of a chart.
  struct Period {
    std::int64_t first = 0;
    std::int64_t last = 0;      // exclusive
    std::int64_t capacity = 0;  // requests per timeout
  };

  explicit LoadedServer(const Setup& setup);

  /// Generates random arrivals for the given number of timeouts, at `load_percent` of the initial
  /// capacity.
  Period run(std::int64_t timeouts, std::int64_t load_percent);

  /// Generates a burst of `requests` simultaneous arrivals at the start of each timeout.
  Period run_bursts(std::int64_t timeouts, std::int64_t requests);

  /// Applies to the requests that workers take from now on.
  void set_service_time(Duration time);

  /// Runs until no events remain, which is required before checking any expectation.
  void drain();

  /// Requires at least `percent` of the requests that arrived during `period` to be served in time.
  void expect_served(Period period, std::int64_t percent, const Citation& rule) const;

  /// Requires goodput to reach `percent` of capacity in each stretch of five timeouts.
  void expect_goodput(Period period, std::int64_t percent, const Citation& rule) const;

  /// Returns the sorted latencies of the requests that arrived during `period` and were served in
  /// time.
  std::vector<Duration> latencies(Period period) const;

 private:
  struct Request {
    Duration arrival;
    int attempt = 1;
    bool is_rejected = false;
    std::optional<Duration> finish = {};
  };

  struct SpeedChange {
    Duration at;
    Duration old_service_time;
  };

  void run_until(Duration end);
  void arrive(int attempt);
  void carry_out(const Admissions& admissions);
  void note_decision(std::uint64_t number, const char* verb);
  void check_waiting() const;
  void occupy_workers();
  void finish(std::uint64_t number);

  bool is_served(const Request& request) const;
  Series count_by_arrival(const std::function<bool(const Request&)>& counts) const;
  std::string describe_speed(Period period) const;
  [[noreturn]] void fail_with_chart(const Violation& problem, Period period) const;

  Setup setup_;
  Duration service_time_;
  std::vector<SpeedChange> speed_changes_;
  Random random_;
  Clock::time_point origin_;
  std::unique_ptr<AnyAdmission> controller_;
  bool checks_waiting_;
  Duration now_ = {};
  std::multimap<Duration, std::function<void()>> events_;
  std::vector<Request> requests_;      // request n has index n - 1
  std::set<std::uint64_t> undecided_;  // neither started nor rejected
  std::deque<std::uint64_t> started_;  // started, but not yet taken by a worker
  std::size_t busy_ = 0;
  Series backlog_;  // the most requests that wait, in either place, in each column
};

}  // namespace octet::service::grader
