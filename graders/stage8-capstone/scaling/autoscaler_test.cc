#include <chrono>
#include <cmath>
#include <functional>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/random.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

/// We repeat each scenario with sizes drawn from the seed, so that a hard-coded result cannot pass.
constexpr int rounds = 12;

/// How long an autoscaler that smooths the load may take to respond to a rise (8h.4).
constexpr auto max_reaction_time = 5min;

std::uint32_t between(Random& random, std::uint32_t low, std::uint32_t high) {
  return low + static_cast<std::uint32_t>(random.below(high - low + 1));
}

/// Simulates a tier whose servers take time to start, with load measured in fully busy servers.
struct Tier {
  explicit Tier(const ScalingConfig& config) : scaler(make_autoscaler(config)) {}

  /// Reports the load and applies the autoscaler's decision every 15 s until `time` has elapsed.
  void run(Clock::duration time, const std::function<double(Clock::duration)>& load) {
    for (const Clock::time_point end = now + time; now < end; now += 15s) {
      std::erase_if(starting, [&](Clock::time_point ready) {
        if (ready > now) return false;
        ++running;
        return true;
      });

      const double utilization = std::min(100.0, 100 * load(now - begin) / running);
      const auto busy = static_cast<std::uint32_t>(std::lround(utilization));
      std::vector<std::uint32_t> reports(silent ? 0 : running, busy);
      if (reports.size() > 2 && lossy) reports.resize(reports.size() / 2);
      if (reports.size() > 2 && !lossy) {  // imitate imperfect balancing
        reports[0] += std::min(busy, 100 - busy);
        reports[1] -= std::min(busy, 100 - busy);
      }

      const auto current = running + static_cast<std::uint32_t>(starting.size());
      const std::uint32_t desired = scaler->servers(
          {.running = running, .starting = current - running, .busy_percent = reports}, now);

      changes += desired != current;
      max_seen = std::max(max_seen, desired);
      min_seen = std::min(min_seen, desired);

      for (std::uint32_t i = current; i < desired; ++i) starting.push_back(now + start_time);
      if (desired < current && !starting.empty()) starting.clear();
      running = std::min(running, desired);
    }
  }

  std::unique_ptr<AnyAutoscaler> scaler;
  Clock::time_point begin = Clock::time_point(1h);
  Clock::time_point now = begin;
  Clock::duration start_time = 2min;
  std::uint32_t running = 4;
  std::vector<Clock::time_point> starting;
  std::uint32_t changes = 0;
  std::uint32_t max_seen = 0;
  std::uint32_t min_seen = 0;
  bool silent = false;  // no server reports
  bool lossy = false;   // half of the servers report
};

/// Applies an hour of load that requires `needed` servers at 50% utilization.
void expect_to_grow(Tier& tier, std::uint32_t needed) {
  tier.run(1h, [&](auto) { return needed * 0.5 - 0.1; });

  // Rule 8h.2 leaves room for a dead band and for ordering a few servers too many at first.
  constexpr std::uint32_t max_shortage = 1;
  constexpr std::uint32_t max_surplus = 2;
  constexpr std::uint32_t max_overshoot = 4;
  require(tier.running + max_shortage >= needed && tier.running <= needed + max_surplus &&
              tier.max_seen <= needed + max_overshoot,
          cite("8h.2"),
          "the load needs {} servers{}; the tier must settle near that size without overshooting "
          "much, but it ended at {} servers and peaked at {}",
          needed, tier.lossy ? ", and half of the servers do not report" : "", tier.running,
          tier.max_seen);
}

/// Applies a constant load for two hours, after which we require either `needed` servers or a
/// utilization within a tenth of the target.
void expect_to_settle(std::uint32_t from, double load, std::uint32_t target, std::uint32_t needed) {
  for (const bool lossy : {false, true}) {
    if (lossy && from > needed) continue;  // silent servers inhibit scaling down (8h.3)
    Tier tier({.min_servers = 1,
               .max_servers = 300,
               .target_percent = target,
               .stabilization_window = 90s});
    tier.running = from;
    tier.lossy = lossy;
    tier.run(2h, [&](auto) { return load; });

    constexpr double dead_band = 0.1;       // as a fraction of the target
    constexpr double rounding_error = 0.5;  // reports are whole percentages
    const bool is_tolerated =
        std::abs(100 * load / tier.running - target) <= dead_band * target + rounding_error;
    require(tier.running == needed || is_tolerated, cite("8h.2"),
            "a load of {:.2f} needs {} servers that are {}% busy, but there are {}", load, needed,
            target, tier.running);
  }
}

/// Three servers report for an hour while the rest remain silent.
void expect_silent_servers_to_count(std::uint32_t silent, std::uint32_t busy, std::uint32_t least) {
  const auto scaler = make_autoscaler({.max_servers = 100, .target_percent = 50});
  LoadReport report{.running = silent + 3, .busy_percent = {busy, busy, busy}};
  for (Clock::duration time = 1h; time <= 2h; time += 15s) {
    const std::uint32_t desired = scaler->servers(report, Clock::time_point(time));
    report.starting = std::max(desired, report.running) - report.running;
    require(desired >= (time < 2h ? silent + 1 : least), cite("8h.3"),
            "3 servers report {}% utilization, and {} others may be too busy to report, so a "
            "target of 50% needs at least {} servers, but the autoscaler asks for {}",
            busy, silent, least, desired);
  }
}

GRADED_TEST(
    Autoscaler, TargetUtilization, 3,
    "the number of servers follows the load between its limits, even if reports are missing" +
        cite("8h.2", "8h.3")) {
  Random random(grading::seed(), "sizes");
  for (int round = 0; round < rounds; ++round) {
    const std::uint32_t min = between(random, 1, 4);
    const std::uint32_t max = between(random, 17, 22);
    Tier tier({.min_servers = min, .max_servers = max, .target_percent = 50});
    tier.lossy = round % 2 == 1;
    expect_to_grow(tier, between(random, 7, 12));

    const std::uint32_t settled = tier.running;
    tier.silent = true;
    tier.run(30min, [](auto) { return 4.9; });
    require(tier.running == settled, cite("8h.3"),
            "the tier must keep its size while no server reports its load, but it went from {} to "
            "{} servers",
            settled, tier.running);

    tier.silent = false;
    tier.run(1h, [](auto) { return 19.0; });
    require(tier.running == max, cite("8h.2"),
            "the load needs 38 servers, so max_servers = {} must run, but {} do", max,
            tier.running);

    tier.lossy = false;
    tier.run(3h, [](auto) { return 0.1; });  // long enough to remove servers one by one
    require(tier.running == min, cite("8h.2"),
            "there is nearly no load, so min_servers = {} must be left, but {} are", min,
            tier.running);
  }

  const std::uint32_t silent = between(random, 7, 12);
  expect_silent_servers_to_count(silent, /*busy=*/20, /*least=*/silent + 1);
  expect_silent_servers_to_count(silent, /*busy=*/90, /*least=*/(silent + 3) * 3 / 2);
}

GRADED_TEST(
    Autoscaler, SettlesAtTheNeededSize, 1,
    "under a constant load, the tier settles at the size that meets the target utilization" +
        cite("8h.2")) {
  expect_to_settle(/*from=*/4, /*load=*/1.9, /*target=*/25, /*needed=*/8);
  expect_to_settle(/*from=*/2, /*load=*/1.48, /*target=*/60, /*needed=*/3);
  expect_to_settle(/*from=*/4, /*load=*/2.36, /*target=*/60, /*needed=*/4);
  expect_to_settle(/*from=*/19, /*load=*/3.1, /*target=*/60, /*needed=*/6);
  expect_to_settle(/*from=*/4, /*load=*/2.0, /*target=*/75, /*needed=*/3);
  expect_to_settle(/*from=*/9, /*load=*/0, /*target=*/90, /*needed=*/1);
  expect_to_settle(/*from=*/2, /*load=*/16.4, /*target=*/70, /*needed=*/24);

  Random random(grading::seed(), "sizes");
  for (int round = 0; round < rounds; ++round) {
    const std::uint32_t target = between(random, 40, 80);
    const std::uint32_t needed = between(random, 1, 24);
    expect_to_settle(between(random, 1, 20), (needed - 0.5) * target / 100, target, needed);
  }
}

/// Servers take an hour to start here, so the load rises and falls before any new one is ready.
GRADED_TEST(Autoscaler, StartingServersCount, 1,
            "servers that are still starting count toward the size of the tier" +
                cite("8h.2", "8h.4")) {
  Random random(grading::seed(), "sizes");
  for (int round = 0; round < rounds; ++round) {
    const std::uint32_t low = between(random, 6, 8);
    const std::uint32_t high = between(random, 10, 14);
    Tier tier({.target_percent = 25, .stabilization_window = 40min});
    tier.start_time = 1h;

    for (const auto& [load, needed] :
         {std::pair(low * 0.25 - 0.1, low), {high * 0.25 - 0.1, high}, {0.1, high}}) {
      tier.run(15min, [load](auto) { return load; });
      const std::size_t current = tier.running + tier.starting.size();
      require(current + 1 >= needed && current <= needed + 1, cite("8h.2", "8h.4"),
              "the peak load within stabilization_window needed {} servers, but {} are running or "
              "starting",
              needed, current);
    }
  }
}

GRADED_TEST(Autoscaler, SilenceKeepsStartingServers, 1,
            "when no server reports its load, the autoscaler keeps all running and starting "
            "servers and adds none" +
                cite("8h.3")) {
  Random random(grading::seed(), "sizes");
  for (int round = 0; round < rounds; ++round) {
    Tier growing({.target_percent = 25});
    growing.start_time = 8min;  // longer than stabilization_window
    const std::uint32_t before = between(random, 2, 9);
    growing.running = before;

    const auto load = [&](auto) { return before * 0.5; };
    const Clock::time_point deadline = growing.now + max_reaction_time;
    while (growing.starting.empty() && growing.now < deadline) growing.run(15s, load);
    require(!growing.starting.empty() && growing.starting.size() <= before + 1, cite("8h.2"),
            "the load needs {} servers, but the autoscaler added {} to the {} already running",
            2 * before, growing.starting.size(), before);

    growing.changes = 0;
    growing.silent = true;
    growing.run(10min, load);
    require(growing.changes == 0, cite("8h.3"),
            "the number of running plus starting servers changed, although no server reported its "
            "load");
  }
}

GRADED_TEST(Autoscaler, NoFlapping, 2,
            "a fluctuating load does not cause servers to be started and stopped over and over" +
                cite("8h.4")) {
  Random random(grading::seed(), "sizes");
  for (int round = 0; round < rounds; ++round) {
    Tier tier(
        {.min_servers = 2, .max_servers = 20, .target_percent = 50, .stabilization_window = 5min});

    const auto square_wave = [](Clock::duration time) { return time / 1min % 2 == 0 ? 1.6 : 2.4; };
    tier.run(30min, square_wave);
    tier.changes = 0;
    tier.run(3h, square_wave);
    // Following the load would take 180 changes. We allow one removal and addition per hour.
    constexpr std::uint32_t max_changes = 6;
    require(tier.changes <= max_changes, cite("8h.4"),
            "the number of servers must stay steady while the load alternates every minute, but it "
            "changed {} times in three hours",
            tier.changes);

    expect_to_grow(tier, between(random, 7, 14));
    const std::uint32_t needed = tier.running;
    tier.run(285s, [](auto) { return 0.1; });
    require(tier.running == needed, cite("8h.4"),
            "the load was high for an hour and low for less than stabilization_window, so {} "
            "servers must stay, but {} do",
            needed, tier.running);

    tier.run(1h, [](auto) { return 4.9; });
    tier.run(30s, [](auto) { return 0.1; });
    tier.silent = true;
    tier.changes = 0;
    tier.run(30min, [](auto) { return 0.1; });
    require(tier.changes == 0, cite("8h.3"),
            "the number of servers changed, although the load was low for only 30 s before all "
            "reports stopped");
  }
}

/// The stabilization window has to restart after high load and after a removal.
GRADED_TEST(Autoscaler, EveryRemovalWaitsForTheWindow, 1,
            "servers are removed only after a full stabilization_window of low load, whatever came "
            "before it" +
                cite("8h.4")) {
  Random random(grading::seed(), "sizes");
  for (int round = 0; round < rounds; ++round) {
    const std::uint32_t min = between(random, 1, 3);
    const std::uint32_t max = between(random, 12, 16);
    Tier tier({.min_servers = min,
               .max_servers = max,
               .target_percent = 50,
               .stabilization_window = 20min});

    const auto expect_to_stay = [&](const std::string& before) {
      const std::uint32_t needed = tier.running;
      tier.run(15min, [](auto) { return 0.1; });
      require(tier.running >= needed, cite("8h.4"),
              "stabilization_window is 20 minutes, and the load was low for 15 minutes {}; so {} "
              "servers must stay, but {} do",
              before, needed, tier.running);
    };

    expect_to_stay("at the start");

    tier.run(15min, [](auto) { return 19.0; });
    require(tier.running > 4 && tier.max_seen <= max, cite("8h.2", "8h.4"),
            "the load has needed 38 servers for 15 minutes and max_servers is {0}, so the tier "
            "must have 5 to {0} servers, but it has {1} and peaked at {2}",
            max, tier.running, tier.max_seen);
    expect_to_stay("after servers were added");

    tier.run(2h, [](auto) { return 19.0; });
    tier.silent = true;
    tier.run(1h, [](auto) { return 19.0; });
    tier.silent = false;
    expect_to_stay("after an hour without reports");

    for (const Clock::duration time : {10min, 21min}) {
      tier.run(2h, [](auto) { return 19.0; });
      tier.min_seen = tier.running;
      tier.run(time, [](auto) { return 3.9; });
      tier.run(15min, [](auto) { return 0.1; });
      require(tier.min_seen >= 8, cite("8h.4"),
              "the load needed 8 servers 15 minutes ago, within the stabilization_window of 20 "
              "minutes, but the tier has already shrunk to {}",
              tier.min_seen);
    }

    tier.run(8h, [](auto) { return 0.1; });
    require(tier.running == min, cite("8h.2"),
            "after 8 nearly idle hours, the tier must shrink to min_servers = {}, but it has {} "
            "servers",
            min, tier.running);
  }
}

}  // namespace
}  // namespace octet::service::grader
