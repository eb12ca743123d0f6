#include <fmt/format.h>

#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/health/weight_of.h"
#include "testing/random.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

/// Repeatedly ejects and restores host 7, interleaving events that must not affect its health.
struct FlappingHost {
  void run(int rounds) {
    grading::log_step(
        fmt::format("a new Health has fall = {} and rise = {}", config.fall, config.rise));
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
    if (!is_check) {
      grading::log_step(fmt::format("a request to host 7 {}", succeeds ? "succeeds" : "fails"));
      health->responded(7, succeeds ? Outcome::success : Outcome::failure, now);
      return;
    }

    // Gaps in the numbers leave room for a late result, and soon exceed 32 bits.
    number += has_late_results ? 2 : 1;
    if (has_late_results && grading::one_in(random, 20)) number += 1'000'000'000;
    check(number, succeeds);
    is_new = false;
  }

  void check(std::uint64_t which, bool passed) const {
    grading::log_step(fmt::format("check {} of host 7 {}{}", which, passed ? "passes" : "fails",
                                  which < number ? ", but this result arrives late" : ""));
    health->checked(7, which, passed, now);
  }

  void expect_healthy(bool is_healthy) {
    if (is_healthy != was_healthy) {
      grading::log_step(is_healthy ? "(host 7 must now be back)" : "(host 7 must now be out)");
    }
    was_healthy = is_healthy;

    now += random.below(2) * 1h;
    grading::shuffle(hosts, random);
    for (Host& host : hosts) host.weight = 1 + static_cast<std::uint32_t>(random.below(3));
    health->set_hosts(hosts);

    health->responded(7, Outcome::client_error, now);
    health->responded(2, random.below(2) == 0 ? Outcome::success : Outcome::failure, now);
    health->checked(2, other_number += 1ULL << 32, random.below(2) == 0, now);
    if (has_late_results && !is_new) check(number - 1, random.below(2) == 0);

    if ((weight_of(*health, 7, now) > 0) != is_healthy) report_wrong_health(is_healthy);
  }

  [[noreturn]] void report_wrong_health(bool is_healthy) const {
    // These events appear only once, so that the results for host 7 fit on the screen.
    grading::log_step(
        "(before each call of usable(), the list was set again, host 2 had results, and host 7 had "
        "a client error)");

    const Citation rule = cite(has_late_results ? "8b.2" : "8b.1");
    const std::string why = fmt::format("fall is {} and rise is {}, so host 7 must be {} now",
                                        config.fall, config.rise, is_healthy ? "healthy" : "out");
    grading::fail(is_healthy ? unused_host(*health, 7, now, why, rule)
                             : why + ", but usable() includes it" + rule);
  }

  HealthConfig config;
  bool has_late_results = false;  // also deliver the results of older checks, out of order
  std::unique_ptr<AnyHealth> health = make_health(config);
  std::vector<Host> hosts = {{.id = 7}, {.id = 2}, {.id = 263}};
  Random random = Random(grading::seed(), "rounds");
  Clock::time_point now = start;
  std::uint64_t number = 0;
  std::uint64_t other_number = 0;
  bool was_healthy = true;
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

}  // namespace
}  // namespace octet::service::grader
