// Part 8b: two classes that keep requests away from failing hosts. This file tests Health, while
// breaker_test.cc tests CircuitBreaker.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

#include "graders/harness/cost.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/random.h"
#include "graders/stage8-capstone/require.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

constexpr Clock::time_point start = Clock::time_point(1h);

std::uint32_t drawn_weight(std::uint32_t least) {
  return least + static_cast<std::uint32_t>(grading::seed() % 300);
}

/// Returns the weight that usable() reports for a host, or 0 if the host is omitted.
std::uint32_t weight_of(const AnyHealth& health, NodeId id, Clock::time_point now = start) {
  for (const Host& host : health.usable(now)) {
    if (host.id == id) return host.weight;
  }
  return 0;
}

/// Repeatedly ejects and restores host 7, interleaving events that must not affect its health.
struct FlappingHost {
  void run(int rounds) {
    health->set_hosts(hosts);
    for (int round = 0; round < rounds; ++round) {
      const bool by_checks = random.below(2) == 0;
      if (random.below(2) == 0) fail(by_checks, /*is_ejected=*/false);
      fail(by_checks, /*is_ejected=*/true);

      if (random.below(2) == 0) pass(/*recovers=*/false);
      if (random.below(5) > 0) {
        pass(/*recovers=*/true);
        continue;
      }

      grading::log_step("host 7 leaves the list, and joins it again");
      for (const auto& list : {std::vector<Host>(), hosts}) health->set_hosts(list);
      is_new = true;
      expect_healthy(/*is_healthy=*/true);
    }
  }

  /// Reports `fall` consecutive failures of checks or of requests. If `is_ejected` is false, the
  /// last result is a success instead, so the host must stay healthy.
  void fail(bool by_checks, bool is_ejected) {
    for (std::uint32_t i = 1; i <= config.fall; ++i) {
      if (i > 1 && random.below(2) == 0) {
        for (const bool succeeds : {false, true}) report(!by_checks, succeeds);
      }
      report(by_checks, i == config.fall && !is_ejected);
      expect_healthy(i < config.fall || !is_ejected);
    }
  }

  /// Reports `rise` passed checks, interleaved with the results of earlier requests. If `recovers`
  /// is false, the last check fails instead, so the host must stay ejected.
  void pass(bool recovers) {
    for (std::uint32_t i = 1; i <= config.rise; ++i) {
      // Requests don't count toward `rise`. One fails, unless that alone would reach `fall`.
      for (const bool succeeds : {true, config.fall == 1}) report(/*is_check=*/false, succeeds);
      report(/*is_check=*/true, i < config.rise || recovers);
      expect_healthy(i == config.rise && recovers);
    }
  }

  void report(bool is_check, bool succeeds) {
    grading::log_step(fmt::format("a {} of host 7 {}", is_check ? "check" : "request",
                                  succeeds ? "succeeds" : "fails"));
    if (!is_check) {
      health->responded(7, succeeds ? Outcome::success : Outcome::failure, now);
      return;
    }

    // Gaps in the numbers leave room for a late result.
    number += has_late_results ? 2 + random.below(2) * 1'000'000'000 : 1;
    health->checked(7, number, succeeds, now);
    is_new = false;
  }

  void expect_healthy(bool is_healthy) {
    grading::log_step("time passes, the list is set again, and irrelevant results arrive");
    now += random.below(2) * 1h;
    grading::shuffle(hosts, random);
    for (Host& host : hosts) host.weight = 1 + static_cast<std::uint32_t>(random.below(3));
    health->set_hosts(hosts);

    health->responded(7, Outcome::client_error, now);
    health->responded(2, random.below(2) == 0 ? Outcome::success : Outcome::failure, now);
    health->checked(2, other_number += 1ULL << 32, random.below(2) == 0, now);
    if (has_late_results && !is_new) health->checked(7, number - 1, random.below(2) == 0, now);

    require((weight_of(*health, 7, now) > 0) == is_healthy,
            cite(has_late_results ? "8b.2" : "8b.1"),
            "fall is {} and rise is {}, so host 7 must be {} now, but usable() {} it", config.fall,
            config.rise, is_healthy ? "healthy" : "out", is_healthy ? "omits" : "includes");
  }

  HealthConfig config;
  bool has_late_results = false;  // also deliver the results of older checks, out of order
  std::unique_ptr<AnyHealth> health = make_health(config);
  std::vector<Host> hosts = {{.id = 7}, {.id = 2}, {.id = 263}};
  Random random = Random(grading::seed(), "rounds");
  Clock::time_point now = start;
  std::uint64_t number = 0;
  std::uint64_t other_number = 0;
  bool is_new = true;  // no check of host 7 has arrived since it joined
};

GRADED_TEST(Health, ConsecutiveFailures, 4,
            "a host is ejected after `fall` consecutive failures and returns after `rise` "
            "consecutive passed checks" +
                cite("8b.1")) {
  for (const auto& [fall, rise] : {std::pair(3U, 2U), {1, 1}, {2, 5}, {4, 1}, {1, 3}, {300, 260}}) {
    FlappingHost host{.config = {.fall = fall, .rise = rise, .min_healthy_percent = 0}};
    host.run(/*rounds=*/300 / (fall + rise) + 2);
  }
}

GRADED_TEST(Health, LateResults, 1,
            "the result of a check is ignored if a newer one has already arrived" + cite("8b.2")) {
  for (const auto& [fall, rise] : {std::pair(2U, 2U), {1, 1}, {3, 4}}) {
    FlappingHost host{.config = {.fall = fall, .rise = rise, .min_healthy_percent = 0},
                      .has_late_results = true};
    host.run(/*rounds=*/100);
  }
}

GRADED_TEST(Health, UnknownHostsAreIgnored, 1,
            "results for a host that is not in the list change nothing" + cite("8b.2")) {
  const auto health = make_health({.fall = 1, .min_healthy_percent = 0, .slow_start = 0s});
  std::uint64_t number = 0;
  for (const std::vector<Host>& hosts :
       {std::vector<Host>(), {{.id = 3}}, {{.id = 3}, {.id = 9}}}) {
    health->set_hosts(hosts);
    grading::log_step(fmt::format(
        "the list has {} hosts; a check and a request fail at host 5, which is not in it",
        hosts.size()));
    for (const bool passed : {true, false}) health->checked(5, ++number, passed, start);
    health->responded(5, Outcome::failure, start);

    const auto full = std::ranges::count(health->usable(start), 100U, &Host::weight);
    require(full == std::ssize(hosts) && weight_of(*health, 5) == 0, cite("8b.2"),
            "only a host that is not in the list has failed, so all {} hosts of the list must get "
            "requests, but {} do",
            hosts.size(), full);
  }

  health->set_hosts({{.id = 3}, {.id = 5}});
  require(std::ranges::count(health->usable(start), 100U, &Host::weight) == 2, cite("8b.2"),
          "host 5 failed only before it joined the list, so usable() must report both hosts at "
          "full weight, but it does not");
}

/// Ejects and restores hosts of unequal weights one by one, where `threshold` is the smallest
/// number of healthy hosts that satisfies `percent`.
void expect_panic_threshold(std::uint32_t size, std::uint32_t percent, std::uint32_t threshold) {
  const auto health = make_health({.fall = 1, .rise = 1, .min_healthy_percent = percent});
  std::vector<Host> hosts;
  constexpr std::uint32_t removed_hosts = 5;
  for (std::uint32_t i = 0; i < size + removed_hosts; ++i) {
    hosts.push_back({.id = i, .weight = i == 0 ? drawn_weight(50) : i});
  }
  health->set_hosts(hosts);
  for (const Host& host : hosts) health->checked(host.id, 1, host.id.value < size, start);

  hosts.resize(size);  // removed hosts must not affect the percentage
  health->set_hosts(hosts);

  // Four passes over the hosts, which eject and restore them in turn.
  for (std::uint32_t step = 0; step < 4 * size; ++step) {
    const std::uint32_t index = step % size;
    const bool recovers = step / size % 2 == 1;
    health->checked(index, 2 + step, recovers, start);
    const std::uint32_t healthy = recovers ? index + 1 : size - index - 1;

    for (const auto& [id, weight] : hosts) {
      const std::uint32_t actual = weight_of(*health, id);
      const bool is_healthy = recovers == (id.value <= index);
      require(healthy < threshold ? actual == 100 * weight : (actual > 0) == is_healthy,
              cite("8b.3"),
              "{} of {} hosts are healthy, and the minimum is {}%; so {}, but host {} has weight "
              "{} out of {}",
              healthy, size, percent,
              healthy < threshold ? "all must have their full weights"
                                  : "exactly the healthy hosts must get requests",
              id.value, actual, 100 * weight);
    }
  }
}

GRADED_TEST(Health, PanicThreshold, 4,
            "when too few hosts are healthy, all hosts get requests" + cite("8b.3")) {
  expect_panic_threshold(/*size=*/10, /*percent=*/50, /*threshold=*/5);
  expect_panic_threshold(/*size=*/3, /*percent=*/50, /*threshold=*/2);
  expect_panic_threshold(/*size=*/1, /*percent=*/1, /*threshold=*/1);
  expect_panic_threshold(/*size=*/3, /*percent=*/0, /*threshold=*/0);
  expect_panic_threshold(/*size=*/3, /*percent=*/33, /*threshold=*/1);
  expect_panic_threshold(/*size=*/3, /*percent=*/67, /*threshold=*/3);
  expect_panic_threshold(/*size=*/5, /*percent=*/100, /*threshold=*/5);

  const auto health = make_health({.fall = 1, .min_healthy_percent = 100});
  health->set_hosts({{.id = 7}, {.id = 2, .weight = 0}});
  health->responded(7, Outcome::failure, start);
  require(weight_of(*health, 2) == 0, cite("8a.1"), "a host with weight 0 must get no requests");
}

/// Checks three slow starts, ejecting the host in the middle of the first and after the end of the
/// second.
void expect_slow_starts(Clock::duration time, std::uint32_t weight) {
  const auto health = make_health({.fall = 1, .rise = 1, .slow_start = time});
  const std::uint32_t full = 100 * weight;

  // A host starts with at most a third of its weight, and has between a quarter and three quarters
  // halfway through (8b.4).
  const std::uint32_t max_at_start = full / 3 + 1;
  const std::uint32_t min_halfway = full / 4;
  const std::uint32_t max_halfway = full / 4 * 3;
  constexpr int ramp_steps = 20;
  constexpr int halfway = ramp_steps / 2;

  Clock::time_point now = start;
  std::uint64_t number = 0;

  for (const int steps : {16, 60, 20}) {
    health->set_hosts({{.id = 7, .weight = weight}, {.id = 2}});
    health->checked(7, ++number, /*passed=*/false, now);
    now += time / 10;

    for (int step = 0; step <= steps; ++step, now += time / ramp_steps) {
      health->checked(7, ++number, /*passed=*/true, now);
      health->responded(7, Outcome::success, now);
      health->set_hosts({{.id = 2}, {.id = 7, .weight = weight}});

      const std::uint32_t actual = weight_of(*health, 7, now);
      const bool is_over = step >= ramp_steps || time == 0s || weight == 0;
      const std::uint32_t min_weight = is_over ? full : step >= halfway ? min_halfway : 1;
      const std::uint32_t max_weight = is_over || step > halfway ? full
                                       : step > 0                ? max_halfway
                                                                 : max_at_start;
      require(actual >= min_weight && actual <= max_weight, cite("8b.4"),
              "{} ms into a slow start of {} ms, usable() must give a host of weight {} a scaled "
              "weight of {} to {}, but it gives {}",
              time / ramp_steps * step / 1ms, time / 1ms, weight, min_weight, max_weight, actual);
      require(weight_of(*health, 2, now) == 100, cite("8b.4"),
              "a host that was never ejected must have its full weight");
    }
  }
}

/// Measures the load on a host that has just returned, and the capacity that its ramp leaves
/// unused.
void log_slow_start_costs() {
  const auto health = make_health({.fall = 1, .rise = 1, .slow_start = 10s});
  health->set_hosts({{.id = 7}, {.id = 2}});
  health->checked(7, 1, /*passed=*/false, start);
  health->checked(7, 2, /*passed=*/true, start);
  grading::log_cost("initial_percent", weight_of(*health, 7, start));

  double used = 0;
  for (int i = 0; i < 100; ++i) used += weight_of(*health, 7, start + i * 100ms);
  grading::log_cost("unused_percent", 100 - used / 100);
}

GRADED_TEST(Health, SlowStart, 4,
            "a host that has recovered ramps up gradually to its full weight" + cite("8b.4")) {
  for (const Clock::duration time : {10'000ms, 0ms, 300ms, 7'200'000ms}) {
    for (const std::uint32_t weight : {2U, 1U, 0U, drawn_weight(700)}) {
      expect_slow_starts(time, weight);
    }
  }
  log_slow_start_costs();
}

}  // namespace
}  // namespace octet::service::grader
