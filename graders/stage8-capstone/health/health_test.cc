// Part 8b: two classes that keep requests away from failing hosts. This file and flapping_test.cc
// test Health, while breaker_test.cc tests CircuitBreaker.

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>
#include <vector>

#include "graders/harness/cost.h"
#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/health/weight_of.h"
#include "graders/stage8-capstone/require.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

std::uint32_t drawn_weight(std::uint32_t least) {
  return least + static_cast<std::uint32_t>(grading::seed() % 300);
}

/// Tells a Health about host 7, one result at a time.
class WatchedHost {
 public:
  WatchedHost(std::uint32_t fall, std::uint32_t rise)
      : health_(
            make_health({.fall = fall, .rise = rise, .min_healthy_percent = 0, .slow_start = 0s})) {
    grading::log_step(fmt::format("a new Health has fall = {} and rise = {}", fall, rise));
    list(/*weight=*/1);
  }

  void list(std::uint32_t weight) {
    grading::log_step(fmt::format("set_hosts() lists host 2, and host 7 with weight {}", weight));
    health_->set_hosts({{.id = 2}, {.id = 7, .weight = weight}});
    weight_ = weight;
  }

  void unlist() {
    grading::log_step("set_hosts() lists only host 2");
    health_->set_hosts({{.id = 2}});
  }

  void pass_checks(std::uint32_t count) { check(count, /*passed=*/true); }
  void fail_checks(std::uint32_t count) { check(count, /*passed=*/false); }

  void respond(Outcome outcome) {
    constexpr std::array verbs = {"succeeds", "fails", "ends in a client error"};
    grading::log_step(
        fmt::format("a request to host 7 {}", verbs.at(static_cast<std::size_t>(outcome))));
    health_->responded(7, outcome, start);
  }

  void expect_up(const char* why) const {
    if (weight_of(*health_, 7) == 0) {
      grading::fail(unused_host(*health_, 7, start, fmt::format("{}, so host 7 must be up", why),
                                cite("8b.1")));
    }
    require(weight_of(*health_, 7) == 100 * weight_, cite("8b.4"),
            "host 7 has weight {}, so usable() must report {} hundredths, but it reports {}",
            weight_, 100 * weight_, weight_of(*health_, 7));
  }

  void expect_out(const char* why) const {
    require(weight_of(*health_, 7) == 0, cite("8b.1"),
            "{}, so host 7 must be out, but usable() includes it", why);
    if (weight_of(*health_, 2) == 0) {
      grading::fail(unused_host(*health_, 2, start, "only host 7 has failed, so host 2 must be up",
                                cite("8b.1")));
    }
  }

 private:
  void check(std::uint32_t count, bool passed) {
    for (std::uint32_t i = 0; i < count; ++i) {
      ++number_;
      grading::log_step(fmt::format("check {} of host 7 {}", number_, passed ? "passes" : "fails"));
      health_->checked(7, number_, passed, start);
    }
  }

  std::unique_ptr<AnyHealth> health_;
  std::uint32_t weight_ = 0;
  std::uint64_t number_ = 0;
};

GRADED_TEST(Health, ChecksEjectAndRestore, 1,
            "a host is out from a failed check until a passed one, however often the list is set" +
                cite("8b.1")) {
  WatchedHost host(/*fall=*/1, /*rise=*/1);
  host.expect_up("no check has failed");
  host.fail_checks(1);
  host.expect_out("its latest check has failed");

  host.list(drawn_weight(2));
  host.expect_out("its latest check has failed, and it has stayed in the list");
  host.pass_checks(1);
  host.expect_up("its latest check has passed");

  host.fail_checks(1);
  host.unlist();
  host.list(/*weight=*/1);
  host.expect_up("it has just joined the list");
}

GRADED_TEST(
    Health, OneCheckProvesNothing, 1,
    "it takes `fall` failed checks in a row to eject a host, and `rise` passed ones to restore it" +
        cite("8b.1")) {
  for (const auto& [fall, rise] : {std::pair(3U, 2U), {2, 4}}) {
    WatchedHost host(fall, rise);
    host.fail_checks(fall - 1);
    host.expect_up("fewer than `fall` checks have failed");
    host.pass_checks(1);
    host.fail_checks(fall - 1);
    host.expect_up("fewer than `fall` checks have failed in a row");
    host.fail_checks(1);
    host.expect_out("`fall` checks have failed in a row");

    host.pass_checks(rise - 1);
    host.expect_out("fewer than `rise` checks have passed since it went out");
    host.fail_checks(1);
    host.pass_checks(rise - 1);
    host.expect_out("fewer than `rise` checks have passed in a row since it went out");
    host.pass_checks(1);
    host.expect_up("`rise` checks have passed in a row");
  }
}

GRADED_TEST(Health, AFullDisk, 1,
            "failed requests eject a host even though it passes its checks" + cite("8b.1")) {
  WatchedHost host(/*fall=*/2, /*rise=*/2);
  host.respond(Outcome::failure);
  host.respond(Outcome::success);
  host.respond(Outcome::failure);
  host.pass_checks(2);
  host.respond(Outcome::client_error);
  host.expect_up("only one request has failed since the last one that succeeded");
  host.respond(Outcome::failure);
  host.expect_out("two requests have failed since the last one that succeeded");

  host.pass_checks(1);
  host.expect_out("only one check has passed since it went out");
  host.pass_checks(1);
  host.expect_up("two checks have passed since it went out");
  host.pass_checks(1);
  host.expect_up("nothing has failed since it came back");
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
    require(weight_of(*health, 5) == 0, cite("8b.2"),
            "host 5 is not in the list, but usable() includes it");
    require(full == std::ssize(hosts), cite("8b.2"),
            "only a host that is not in the list has failed, so usable() must report all {} hosts "
            "at full weight, but it reports {}",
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
  grading::log_step(
      fmt::format("a new Health has {} hosts, of which {} fail and then leave the list",
                  size + removed_hosts, removed_hosts));
  health->set_hosts(hosts);

  // Four passes over the hosts, which eject and restore them in turn.
  for (std::uint32_t step = 0; step < 4 * size; ++step) {
    const std::uint32_t index = step % size;
    const bool recovers = step / size % 2 == 1;
    health->checked(index, 2 + step, recovers, start);
    grading::log_step(fmt::format(
        "a check of host {} {}", index,
        recovers ? "passes, so it is back and begins a slow start" : "fails, so it is out"));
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
  require(weight_of(*health, 2) == 0, cite("8a.1"),
          "host 2 has weight 0, but when too few hosts are healthy, usable() gives it {}",
          weight_of(*health, 2));
}

/// Checks three slow starts, ejecting the host in the middle of the first and after the end of the
/// second.
void expect_slow_starts(Clock::duration time, std::uint32_t weight) {
  const auto health = make_health({.fall = 1, .rise = 1, .slow_start = time});
  const std::uint32_t full = 100 * weight;
  grading::log_step(fmt::format("a new Health has slow_start = {} ms", time / 1ms));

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
    grading::log_step(
        "host 7 goes out and comes back, then passes more checks as the list is set again");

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
              "host 2 was never ejected, so usable() must give it its full weight of 100, but it "
              "gives {}",
              weight_of(*health, 2, now));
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
