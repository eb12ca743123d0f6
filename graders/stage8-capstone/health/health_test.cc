// Part 8b: two classes that keep requests away from hosts that cannot serve them. This file tests
// the one that gets the results of health checks. breaker_test.cc tests the one that gets the
// results of requests.

#include <algorithm>
#include <chrono>
#include <iterator>
#include <string>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::trial {
namespace {

using namespace std::chrono_literals;

constexpr Clock::time_point start = Clock::time_point(1h);

/// Ten hosts of weight 2, of which the tests look at one.
class Tier {
 public:
  explicit Tier(HealthConfig config = {}) : health_(make_health(config)) {
    for (std::uint32_t i = 0; i < 10; ++i) hosts_.push_back({.id = 7 + 13 * i, .weight = 2});
    health_->set_hosts(hosts_);
  }

  NodeId id(std::size_t host) const { return hosts_[host].id; }
  AnyHealth& health() { return *health_; }

  void check(std::size_t host, const std::string& results) {
    for (const char result : results) health_->checked(id(host), ++number_, result == '+', now);
  }

  /// The weight of a host for the balancer, in percent of its own, rounded up; 0 if it gets no
  /// requests.
  std::uint32_t percent(std::size_t host) const {
    const std::vector<Host> usable = health_->usable(now);
    const auto found = std::ranges::find(usable, id(host), &Host::id);
    return found == usable.end() ? 0 : (found->weight + 1) / 2;
  }

  /// How many hosts get requests.
  std::size_t usable() const {
    const std::vector<Host> hosts = health_->usable(now);
    return static_cast<std::size_t>(
        std::ranges::count_if(hosts, [](const Host& host) { return host.weight > 0; }));
  }

  /// Sets the list again, with other weights for some hosts.
  void renew(const std::vector<std::size_t>& without_weight = {}) {
    std::vector<Host> hosts = hosts_;
    for (const std::size_t host : without_weight) hosts[host].weight = 0;
    std::ranges::reverse(hosts);  // their order means nothing
    health_->set_hosts(hosts);
  }

  /// Only the first hosts stay in the list.
  void shrink(std::size_t count) {
    hosts_.resize(count);
    renew();
  }

  void expect_up(std::size_t host, bool is_up, const std::string& why) const {
    require((percent(host) != 0) == is_up, "{}, so host {} must {} requests (8b.1)", why,
            id(host).value, is_up ? "get" : "get no");
  }

  Clock::time_point now = start;

 private:
  std::unique_ptr<AnyHealth> health_;
  std::vector<Host> hosts_;
  std::uint64_t number_ = 0;
};

GRADED_TEST(
    Health, FailuresInARow, 2,
    "a host goes out after `fall` failures in a row, and comes back after `rise` passed checks "
    "(8b.1)") {
  Tier tier({.fall = 3, .rise = 2, .slow_start = 0s});
  tier.expect_up(0, true, "nothing has failed");
  tier.check(0, "--+--+--+");
  tier.expect_up(0, true, "never more than two checks in a row have failed");
  tier.check(0, "---");
  tier.expect_up(0, false, "three checks in a row have failed");
  tier.check(0, "+-+-+-");
  tier.expect_up(0, false, "never more than one check in a row has passed since");
  tier.check(0, "++");
  tier.expect_up(0, true, "two checks in a row have passed");
  tier.expect_up(1, true, "nothing has failed");
  tier.check(1, "---");
  tier.renew();
  tier.expect_up(1, false, "three checks have failed, and then the same hosts were set again");
  tier.check(1, "+");
  tier.renew();
  tier.check(1, "+");
  tier.expect_up(1, true, "two checks have passed, and the same hosts were set between them");

  for (int i = 0; i < 2; ++i) tier.health().responded(tier.id(2), Outcome::failure, tier.now);
  tier.health().responded(tier.id(2), Outcome::success, tier.now);
  for (int i = 0; i < 2; ++i) tier.health().responded(tier.id(2), Outcome::failure, tier.now);
  for (int i = 0; i < 9; ++i) tier.health().responded(tier.id(2), Outcome::client_error, tier.now);
  tier.expect_up(2, true, "never more than two requests in a row have failed");
  tier.check(3, "--");
  tier.health().responded(tier.id(3), Outcome::failure, tier.now);
  tier.expect_up(3, true, "two checks and one request have failed, but never three of a kind");
  tier.check(2, "++++");
  tier.renew();
  tier.health().responded(tier.id(2), Outcome::failure, tier.now);
  tier.expect_up(2, false, "three requests in a row have failed, although its checks pass");
  tier.check(2, "+");
  tier.expect_up(2, false, "only one check has passed since");
  tier.check(2, "+");
  tier.expect_up(2, true, "two checks have passed since");
  tier.check(2, "++");
  tier.expect_up(2, true, "four checks have passed since");
  for (int i = 1; i <= 3; ++i) {
    tier.health().responded(tier.id(2), Outcome::failure, tier.now);
    tier.expect_up(2, i < 3, fmt::format("{} requests have failed since the host came back", i));
  }
  tier.check(4, "--");
  tier.health().responded(tier.id(4), Outcome::success, tier.now);
  tier.renew();
  tier.check(4, "-");
  tier.expect_up(4, false, "three checks in a row have failed, whatever happened between them");
  for (int i = 0; i < 9; ++i) tier.health().responded(tier.id(4), Outcome::success, tier.now);
  tier.expect_up(4, false, "its last requests have succeeded, but no check has passed");
  tier.check(4, "++--");
  tier.expect_up(4, true, "only two checks have failed since the host came back");
}

/// The numbers of this host are lower than those of another one.
void expect_late_passes_not_to_count() {
  Tier tier({.fall = 2, .rise = 2, .slow_start = 0s});
  AnyHealth& health = tier.health();
  health.checked(tier.id(0), 100, true, tier.now);
  health.checked(tier.id(1), 5, false, tier.now);
  health.checked(tier.id(1), 1, true, tier.now);
  health.checked(tier.id(1), 6, false, tier.now);
  require(tier.percent(1) == 0,
          "checks 5 and 6 have failed, and between them it turns out that check 1 has passed; the "
          "host must get no requests (8b.2)");
  tier.renew();
  for (const std::uint64_t number : {2, 3, 4}) health.checked(tier.id(1), number, true, tier.now);
  require(tier.percent(1) == 0,
          "checks 5 and 6 have failed; then the results of checks 2 to 4 arrive, which have "
          "passed. They are older and must not bring the host back (8b.2)");
}

void expect_unknown_hosts_not_to_count() {
  const auto health = make_health({.fall = 1, .min_healthy_percent = 0, .slow_start = 0s});
  std::uint64_t number = 0;
  for (const std::vector<Host>& hosts :
       {std::vector<Host>(), {{.id = 3}}, {{.id = 3}, {.id = 9}}}) {
    health->set_hosts(hosts);
    grading::tell(fmt::format(
        "the list has {} hosts; a check and a request fail at host 5, which is not in it",
        hosts.size()));
    health->checked(5, ++number, false, start);
    health->responded(5, Outcome::failure, start);
    const auto full = std::ranges::count(health->usable(start), 100U, &Host::weight);
    require(full == std::ssize(hosts),
            "only a host that is not in the list has failed, so all {} hosts of the list must get "
            "requests, but {} do (8b.2)",
            hosts.size(), full);
  }
  health->set_hosts({{.id = 3}, {.id = 5}});
  require(std::ranges::count(health->usable(start), 100U, &Host::weight) == 2,
          "host 5 has failed only before it joined the list, so it must be healthy, but it lacks "
          "its weight (8b.2)");
}

GRADED_TEST(Health, LateResults, 1,
            "the result of an older check changes nothing after that of a newer one (8b.2)") {
  Tier tier({.fall = 2, .rise = 2, .slow_start = 0s});
  AnyHealth& health = tier.health();
  health.checked(tier.id(0), 10, true, tier.now);
  for (std::uint64_t number = 1; number < 10; ++number) {
    health.checked(tier.id(0), number, false, tier.now);
  }
  require(tier.percent(0) != 0,
          "check 10 has passed; then the results of checks 1 to 9 arrive, which have failed. They "
          "are older and must not take the host out (8b.2)");
  health.checked(tier.id(0), 11, false, tier.now);
  health.checked(tier.id(0), 12, false, tier.now);
  require(tier.percent(0) == 0,
          "checks 11 and 12 have failed, so the host must get no requests (8b.2)");
  health.set_hosts({{.id = tier.id(1)}});
  health.checked(tier.id(0), 13, true, tier.now);
  health.responded(tier.id(0), Outcome::success, tier.now);
  require(tier.percent(0) == 0,
          "the host has left the list, and late results must not bring it back (8b.2)");
  expect_late_passes_not_to_count();
  expect_unknown_hosts_not_to_count();
}

/// The share is that of the present list, and it is not rounded.
void expect_a_smaller_tier_to_work() {
  Tier tier({.fall = 1, .rise = 1, .min_healthy_percent = 50, .slow_start = 10s});
  for (const std::size_t host : {0, 5, 6, 7, 8, 9}) tier.check(host, "-");
  tier.shrink(3);
  require(tier.usable() == 2,
          "3 hosts are left, and 2 of them are healthy; these must get requests, but {} do (8b.3)",
          tier.usable());
  tier.check(1, "-+");
  tier.check(2, "-");
  require(tier.usable() == 3 && tier.percent(1) == 100,
          "only 1 of 3 hosts is healthy, so all must have their full weights, even one that has "
          "just come back (8b.3)");
}

GRADED_TEST(Health, SomebodyMustWork, 2,
            "when too few hosts are healthy, all of them get requests (8b.3)") {
  Tier tier({.fall = 1, .rise = 1, .min_healthy_percent = 50, .slow_start = 0s});
  for (std::size_t host = 0; host < 5; ++host) tier.check(host, "-");
  require(tier.usable() == 5,
          "5 of 10 hosts are healthy, and the minimum is 50 %; these 5 must get requests, but {} "
          "do (8b.3)",
          tier.usable());
  for (std::size_t host = 5; host < 10; ++host) {
    tier.check(host, "-");
    require(tier.usable() == 10 && tier.percent(0) == 100,
            "only {} of 10 hosts are healthy, so all must get requests with their full weights, "
            "but {} do, and host {} has {} % (8b.3)",
            9 - host, tier.usable(), tier.id(0).value, tier.percent(0));
  }
  tier.renew({4});
  require(tier.percent(4) == 0, "a host without weight must get no requests (8a.1)");
  tier.renew();
  tier.check(0, "+");
  for (std::size_t host = 5; host < 9; ++host) tier.check(host, "+");
  require(tier.usable() == 5,
          "5 of 10 hosts are healthy again, so only these must get requests (8b.3)");
  expect_a_smaller_tier_to_work();
}

GRADED_TEST(
    Health, AReturningHostStartsSlowly, 2,
    "a host that is back gets more requests step by step, until it has its full weight (8b.4)") {
  Tier tier({.fall = 1, .rise = 1, .slow_start = 10s});
  Clock::time_point back = start + 5s;
  const auto expect = [&](Clock::duration after, std::uint32_t least, std::uint32_t most) {
    tier.now = back + after;
    const std::uint32_t percent = tier.percent(0);
    require(percent >= least && percent <= most,
            "{} s after its return, with a slow start of 10 s, a host must have {} to {} % of its "
            "weight, but it has {} % (8b.4)",
            after / 1s, least, most, percent);
  };
  require(tier.percent(0) == 100, "a host that was never out must have its full weight (8b.4)");
  tier.check(0, "-");
  tier.now += 5s;
  tier.check(0, "+");
  expect(0s, 1, 35);
  expect(5s, 25, 75);
  tier.check(0, "+");
  tier.renew();
  expect(5s, 25, 75);
  expect(10s, 100, 100);
  tier.check(0, "+");
  expect(11s, 100, 100);
  tier.check(0, "-+");
  back = tier.now;
  expect(0s, 1, 35);
  require(tier.percent(1) == 100, "the other hosts must keep their weights (8b.4)");
  tier.check(2, "-+");
  tier.renew({2});
  require(tier.percent(2) == 0, "a host without weight must get no requests (8a.1)");
  Tier quick({.fall = 1, .rise = 1, .slow_start = 0s});
  quick.check(0, "-+");
  require(quick.percent(0) == 100, "without slow_start, a host must get its full weight (8b.4)");
}

}  // namespace
}  // namespace octet::service::trial
