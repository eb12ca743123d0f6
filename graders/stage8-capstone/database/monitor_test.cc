#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/random.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

constexpr Clock::time_point start = Clock::time_point(1h);
constexpr Clock::duration tick = 100ms;  // between heartbeats

/// Simulates database servers (three by default) that send heartbeats ten times a second while they
/// are up.
class MonitorFixture {
 public:
  explicit MonitorFixture(MonitorConfig config = {.servers = {5, 2, 9}})
      : config_(std::move(config)), monitor_(make_monitor(config_)) {
    for (const NodeId server : config_.servers) {
      is_up[server] = true;
      position[server] = 100;
    }
  }

  void run(Clock::duration time) {
    for (const Clock::time_point end = now + time; now < end; now += tick) {
      for (const NodeId server : config_.servers) {
        if (!is_up[server]) continue;
        monitor_->on_heartbeat(server, position[server], now);
        if (delayed.contains(server)) monitor_->on_heartbeat(server, delayed[server], now);
        last_heartbeat_[server] = now;
      }

      // A failover is justified once the primary is silent while a majority is alive. Both
      // conditions have one tick of tolerance.
      if (last_lease &&
          now - last_heartbeat_[last_lease->server] + tick >= config_.failover_timeout) {
        may_fail_over_ |=
            is_majority_alive(config_.failover_timeout + config_.max_clock_error + tick);
      }

      for (const Lease& lease : monitor_->tick(now)) receive(lease);

      const bool is_served = primary() && is_up[*primary()];
      if (is_served || !is_majority_alive(0s)) unavailable_since_ = now;

      // Rule 8g.6 states a time limit only for the default timeout.
      constexpr Clock::duration default_timeout = 3s;
      constexpr Clock::duration max_failover_time = 10s;
      require(config_.failover_timeout != default_timeout ||
                  now - unavailable_since_ <= max_failover_time,
              cite("8g.6"),
              "a majority has been sending heartbeats for 10 s, but none of them has a lease");
    }
  }

  /// Checks that a majority stores the last acknowledged write but not the next one.
  void expect_majority_position() const {
    const Position last = monitor_->acknowledged();
    const auto copies_of = [&](Position write) {
      return std::ranges::count_if(position, [&](const auto& one) { return one.second >= write; });
    };
    require(2 * copies_of(last) > std::ssize(position) &&
                2 * copies_of(last + 1) <= std::ssize(position),
            cite("8g.7"),
            "acknowledged() must return the last write that a majority has, but it returned {}, "
            "which {} of {} servers have, while {} have later writes",
            last, copies_of(last), position.size(), copies_of(last + 1));
  }

  /// Returns the server that currently holds an unexpired lease, if any.
  std::optional<NodeId> primary() const {
    return last_lease && last_lease->until > now ? std::optional(last_lease->server) : std::nullopt;
  }

  void expect_primary(std::optional<NodeId> server, const Violation& why) const {
    const auto text = [](std::optional<NodeId> id) {
      return id ? fmt::format("server {}", id->value) : "no server";
    };
    if (primary() == server) return;
    grading::fail(why + fmt::format(", so {} must have a lease, but {} has one", text(server),
                                    text(primary())));
  }

  Clock::time_point now = start;
  std::map<NodeId, bool> is_up;
  std::map<NodeId, Position> position;
  std::map<NodeId, Position> delayed;  // stale position to report after each heartbeat
  std::optional<Lease> last_lease;
  int failovers = 0;

 private:
  bool is_majority_alive(Clock::duration within) const {
    const auto alive = std::ranges::count_if(
        last_heartbeat_, [&](const auto& each) { return now - each.second <= within; });
    return 2 * alive > std::ssize(config_.servers);
  }

  void check_failover(const Lease& lease) {
    const Clock::time_point safe_at = last_lease->until + config_.max_clock_error;
    require(now >= safe_at, cite("8g.5"),
            "the lease of server {} can last another {} ms if its clock is {} ms behind, but "
            "server {} was already granted a lease",
            last_lease->server.value, (safe_at - now) / 1ms, config_.max_clock_error / 1ms,
            lease.server.value);

    require(lease.epoch > last_lease->epoch, cite("8g.5"), "a new primary needs a higher epoch");
    require(may_fail_over_, cite("8g.6").as(FailureKind::safety),
            "server {} must remain primary until it is silent for failover_timeout while a "
            "majority is alive, but server {} replaces it",
            last_lease->server.value, lease.server.value);

    const Position last = position[lease.server];
    for (auto& [server, count] : position) {
      require(!is_up[server] || count <= last, cite("8g.7"),
              "server {} is alive with {} writes, but server {} takes over with {}", server.value,
              count, lease.server.value, last);
      count = std::min(count, last);  // writes beyond the new primary's are lost
    }

    unavailable_since_ = now;
    may_fail_over_ = false;
    ++failovers;
  }

  void receive(const Lease& lease) {
    if (last_lease && last_lease->server != lease.server) {
      check_failover(lease);
    } else if (primary()) {
      require(lease.epoch == last_lease->epoch, cite("8g.5"),
              "renewing a lease must keep its epoch {}, but the epoch changed to {}",
              last_lease->epoch, lease.epoch);
    }

    if (is_up[lease.server]) may_fail_over_ = false;
    const bool is_longer =
        !last_lease || lease.server != last_lease->server || lease.until > last_lease->until;
    if (is_longer) last_lease = lease;
  }

  MonitorConfig config_;
  std::unique_ptr<AnyMonitor> monitor_;
  std::map<NodeId, Clock::time_point> last_heartbeat_;
  bool may_fail_over_ = false;                   // a failover has become justified
  Clock::time_point unavailable_since_ = start;  // since when a live majority has had no primary
};

/// Stops and restarts random servers. If `unit` is nonzero, the primary also accepts writes in
/// multiples of `unit`, and we leave time for each failover to complete.
void crash_and_restart(const MonitorConfig& config, Position unit = 0) {
  MonitorFixture databases(config);
  for (auto& [server, count] : databases.position) count = 0;
  databases.run(1s);

  Random random(grading::seed(), "faults");
  const bool has_writes = unit > 0;
  const int steps = has_writes ? 250 : 700;
  for (int i = 0; i < steps; ++i) {
    bool& is_up = databases.is_up[config.servers[random.below(config.servers.size())]];
    is_up = !is_up || random.below(3) == 0;

    // The primary accepts some writes, and each live replica catches up part of the way.
    if (const auto primary = databases.primary(); primary && databases.is_up[*primary]) {
      const Position last = databases.position[*primary] += unit * random.below(3);
      for (auto& [server, count] : databases.position) {
        if (databases.is_up[server]) count += random.below(last - count + 1);
      }
    }

    // Most pauses last up to one failover_timeout, and every third one up to five.
    const Clock::duration min_pause = has_writes ? 10s : 100ms;
    const std::uint64_t tenths = random.below(1 + (i % 3 == 0 ? 50 : 10));
    databases.run(min_pause + tenths * config.failover_timeout / 10);
    if (has_writes) databases.expect_majority_position();
  }

  // A monitor that never fails over would pass every check above.
  constexpr int min_failovers = 2;
  require(databases.failovers >= min_failovers, cite("8g.6"),
          "servers stopped and returned often, but the primary changed only {} times",
          databases.failovers);
}

GRADED_TEST(Monitor, OnePrimaryAtATime, 3,
            "two servers never hold a lease at the same time, whichever servers stop and restart" +
                cite("8g.5")) {
  crash_and_restart({.servers = {5, 2, 9}});
  crash_and_restart({.servers = {5, 2, 9, 7, 1}, .failover_timeout = 1s, .max_clock_error = 700ms});
  crash_and_restart(
      {.servers = {5, 2, 9, 7, 1}, .failover_timeout = 2'500ms, .max_clock_error = 0ms});
  crash_and_restart({.servers = {5, 2, 9}, .failover_timeout = 700ms, .max_clock_error = 1'900ms});
}

GRADED_TEST(Monitor, TheSuccessorStopsToo, 1,
            "leases never overlap, even if the best successor stops during the failover" +
                cite("8g.5", "8g.6")) {
  for (Clock::duration time = 0s; time < 10s; time += 100ms) {  // delay between the two crashes
    MonitorFixture five({.servers = {5, 2, 9, 7, 1}});
    // Being one write ahead of the other replicas makes server 2 the best successor.
    five.position[5] = five.position[2] = 101;
    five.run(1s);

    five.is_up[5] = false;
    five.run(time);
    five.is_up[2] = false;
    five.run(10s);
  }
}

GRADED_TEST(
    Monitor, FailoverOnlyAfterTheTimeout, 3,
    "a primary keeps its role while it sends heartbeats, and is replaced soon after it stops" +
        cite("8g.6")) {
  MonitorFixture databases;
  databases.run(10s);
  databases.expect_primary(NodeId(5), "server 5 is the first primary" + cite("8g.6"));

  databases.is_up[5] = false;
  databases.run(10s);
  require(databases.primary() && databases.primary() != NodeId(5), cite("8g.6"),
          "server 5 has stopped 10 s ago, and failover_timeout is 3 s, so another server must have "
          "a lease");

  const auto next = databases.primary();
  databases.is_up[5] = true;
  databases.run(60s);
  databases.expect_primary(next,
                           "the new primary is alive, and the old one has returned" + cite("8g.6"));
  crash_and_restart({.servers = {5, 2, 9}, .failover_timeout = 7s});
}

GRADED_TEST(
    Monitor, TheFirstPrimaryGetsTime, 1,
    "at startup, the first primary is replaced only after it has been silent for failover_timeout" +
        cite("8g.6")) {
  MonitorFixture late_primary;
  late_primary.is_up[5] = false;
  late_primary.run(1s);
  late_primary.is_up[5] = true;
  late_primary.run(10s);
  late_primary.expect_primary(NodeId(5),
                              "server 5 was silent for the first second only" + cite("8g.6"));

  MonitorFixture dead_primary;
  dead_primary.is_up[5] = false;
  dead_primary.run(10s);
  require(dead_primary.primary() && dead_primary.primary() != NodeId(5), cite("8g.6"),
          "server 5 sent no heartbeat in 10 s, so another server must have a lease");
}

GRADED_TEST(Monitor, NoAcknowledgedWriteIsLost, 3,
            "a write is acknowledged once a majority has it, and the next primary is the most up "
            "to date of a majority" +
                cite("8g.7")) {
  crash_and_restart({.servers = {5, 2, 9}}, /*unit=*/1);
  crash_and_restart({.servers = {5, 2, 9, 7}}, /*unit=*/3);
  crash_and_restart({.servers = {5, 2, 9, 7, 1}}, /*unit=*/1'000'000'007);
}

GRADED_TEST(Monitor, HeartbeatsMayBeReordered, 1,
            "a delayed heartbeat with an old position does not lose an acknowledged write" +
                cite("8g.7")) {
  Random random(grading::seed(), "positions");
  for (const auto& [ahead, behind] : {std::pair<NodeId, NodeId>(9, 2), {2, 9}}) {
    const Position last = 2 + random.below(1'000);
    MonitorFixture databases;
    databases.position = {{5, last}, {ahead, last}, {behind, last - 1}};
    databases.run(1s);

    grading::log_step(fmt::format(
        "server 5 stops, and old heartbeats of server {} report {} writes", ahead.value, last - 2));
    databases.delayed[ahead] = last - 2;
    databases.is_up[5] = false;
    databases.run(10s);

    databases.expect_primary(ahead,
                             "only one replica has the last acknowledged write" + cite("8g.7"));
    databases.expect_majority_position();
  }
}

GRADED_TEST(
    Monitor, SilentServersStillCount, 1,
    "servers that are silent or have never reported still count when a majority is computed" +
        cite("8g.7")) {
  MonitorFixture five({.servers = {5, 2, 9, 7, 1}});

  // 1. Only servers 5 and 7 report, which is too few to acknowledge their writes.
  five.position = {{5, 50}, {2, 0}, {9, 0}, {7, 40}, {1, 0}};
  five.is_up[2] = five.is_up[9] = five.is_up[1] = false;
  five.run(1s);
  five.expect_majority_position();
  five.is_up[5] = false;

  // 2. The primary has stopped and server 2 joins, but two servers are too few for a failover.
  five.is_up[2] = true;
  five.run(30s);
  five.expect_primary(std::nullopt,
                      "only 2 of 5 servers are alive, which is not a majority" + cite("8g.7"));

  // 3. Server 7 stops, and servers 9 and 1 later form a majority with server 2.
  five.position[2] = 30;
  five.is_up[7] = false;
  five.run(10s);
  five.is_up[9] = five.is_up[1] = true;
  five.run(15s);  // server 2 takes over, so servers 5 and 7 lose writes

  // 4. New writes reuse the lost positions, which the old reports must not help to acknowledge.
  five.position[2] = five.position[9] = 45;
  five.run(1s);
  five.expect_majority_position();
}

}  // namespace
}  // namespace octet::service::grader
