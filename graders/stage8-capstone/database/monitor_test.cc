#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <string>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/random.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::trial {
namespace {

using namespace std::chrono_literals;

constexpr Clock::time_point start = Clock::time_point(1h);

/// Three database servers that send signs of life ten times a second, as long as they are up.
class Databases {
 public:
  explicit Databases(MonitorConfig config = {.servers = {5, 2, 9}})
      : config_(std::move(config)), monitor_(make_monitor(config_)) {
    for (const NodeId server : config_.servers) {
      is_up[server] = true;
      position[server] = 100;
    }
  }

  void run(Clock::duration time) {
    for (const Clock::time_point end = now + time; now < end; now += 100ms) {
      for (const NodeId server : config_.servers) {
        if (is_up[server]) monitor_->heard(server, position[server], now);
      }
      for (const Lease& lease : monitor_->tick(now)) receive(lease);
    }
  }

  Position acknowledged() const { return monitor_->acknowledged(); }

  void expect_acknowledged(Position last) const {
    std::vector<Position> counts;
    for (const auto& [server, count] : position) counts.push_back(count);
    require(acknowledged() == last,
            "the servers have {} writes, so a majority has {} and these can be acknowledged, but "
            "the monitor says {} (8g.7)",
            fmt::join(counts, ", "), last, acknowledged());
  }

  /// The server that can take writes at this moment, by its own clock.
  std::optional<NodeId> primary() const {
    return latest && latest->until > now ? std::optional(latest->server) : std::nullopt;
  }

  void expect_primary(std::optional<NodeId> server, const std::string& why) const {
    const auto text = [](std::optional<NodeId> id) {
      return id ? fmt::format("server {}", id->value) : "no server";
    };
    require(primary() == server, "{}, so {} must have a lease, but {} has one", why, text(server),
            text(primary()));
  }

  Clock::time_point now = start;
  std::map<NodeId, bool> is_up;
  std::map<NodeId, Position> position;
  std::optional<Lease> latest;
  int changes = 0;

 private:
  void receive(const Lease& lease) {
    if (latest && latest->server != lease.server) {
      const Clock::time_point free = latest->until + config_.max_clock_error;
      require(now >= free,
              "server {} can still have a lease for {} ms, with a clock that is {} ms late, but "
              "server {} gets one (8g.5)",
              latest->server.value, (free - now) / 1ms, config_.max_clock_error / 1ms,
              lease.server.value);
      require(lease.epoch > latest->epoch, "another primary needs a later epoch (8g.5)");
      ++changes;
    }
    const bool is_longer = !latest || lease.server != latest->server || lease.until > latest->until;
    if (is_longer) latest = lease;
  }

  MonitorConfig config_;
  std::unique_ptr<AnyMonitor> monitor_;
};

void stop_and_return(const MonitorConfig& config) {
  Databases databases(config);
  Random random(grading::seed(), "faults");
  for (int i = 0; i < 2'000; ++i) {
    auto server = databases.is_up.begin();
    std::advance(server, random.below(config.servers.size()));
    server->second = !server->second || random.below(3) == 0;
    databases.run(random.below(5'000) * 1ms);
  }
  require(databases.changes >= 20,
          "servers stopped and returned for an hour, but the primary changed only {} times (8g.6)",
          databases.changes);
}

GRADED_TEST(Monitor, OnePrimaryAtATime, 2,
            "two servers never have a lease at the same time, whatever stops and returns (8g.5)") {
  stop_and_return({.servers = {5, 2, 9}});
  stop_and_return({.servers = {5, 2, 9, 7, 1}, .patience = 1s, .max_clock_error = 700ms});
}

/// Each primary is silent for a little less than `patience`, and later for a long time.
void expect_patience_with_each_primary() {
  Databases databases({.servers = {5, 2, 9}, .patience = 20s});
  databases.run(100s);
  for (int round = 0; round < 3; ++round) {
    require(databases.primary().has_value(), "all servers are heard, but none has a lease (8g.6)");
    const NodeId primary = *databases.primary();
    for (const Clock::duration silence : {19s, 100s}) {
      databases.is_up[primary] = false;
      databases.run(silence);
      databases.is_up[primary] = true;
      databases.run(30s);
      require((databases.primary() == primary) == (silence < 20s),
              "patience is 20 s, and server {} was silent for {} s, so it must {} (8g.6)",
              primary.value, silence / 1s, silence < 20s ? "stay the primary" : "be replaced");
    }
  }
}

GRADED_TEST(Monitor, OnlyAfterLongSilence, 2,
            "a primary stays while it is heard, and is replaced soon after it has stopped (8g.6)") {
  Databases databases;
  databases.run(10s);
  databases.expect_primary(NodeId(5), "server 5 is the first primary (8g.6)");
  const std::uint64_t epoch = databases.latest->epoch;
  databases.run(10s);
  require(databases.latest->epoch == epoch,
          "the primary has stayed, so the epoch must stay {}, but it is {} (8g.5)", epoch,
          databases.latest->epoch);
  for (int i = 0; i < 20; ++i) {  // a lossy link
    databases.is_up[5] = false;
    databases.run(2700ms);
    databases.is_up[5] = true;
    databases.run(1s);
    databases.expect_primary(NodeId(5),
                             "server 5 was silent for 2.7 s, and patience is 3 s (8g.6)");
  }
  databases.is_up[5] = false;
  databases.run(10s);
  require(databases.primary() && databases.primary() != NodeId(5),
          "server 5 has stopped 10 s ago, and patience is 3 s, so another server must have a lease "
          "(8g.6)");
  const auto next = databases.primary();
  databases.is_up[5] = true;
  databases.run(60s);
  databases.expect_primary(next, "the new primary is heard, and the old one has returned (8g.6)");
  Databases young;
  young.is_up[5] = false;
  young.run(1s);
  young.is_up[5] = true;
  young.run(10s);
  young.expect_primary(NodeId(5), "server 5 was silent for the first second only (8g.6)");
  Databases headless;
  headless.is_up[5] = false;
  headless.run(10s);
  require(headless.primary() && headless.primary() != NodeId(5),
          "server 5 was never heard in 10 s, so another server must have a lease (8g.6)");
  expect_patience_with_each_primary();
}

/// The new primary uses the numbers of lost writes again.
void expect_lost_writes_not_to_count() {
  Databases databases;
  databases.position = {{5, 110}, {2, 100}, {9, 101}};
  databases.run(10s);
  databases.is_up[5] = false;
  databases.run(15s);
  databases.expect_primary(NodeId(9), "server 5 has stopped, and server 9 has the most writes");
  databases.position = {{5, 101}, {2, 100}, {9, 105}};
  databases.run(1s);
  require(databases.acknowledged() <= 101,
          "server 5 had 110 writes when it stopped, and server 9 took over with 101 of them. Now "
          "server 9 alone has new writes, which must not be acknowledged, but the monitor says {} "
          "(8g.7)",
          databases.acknowledged());
  databases.position[2] = 104;
  databases.run(1s);
  databases.expect_acknowledged(104);
}

/// Of five servers, some join late, and two stay down.
void expect_silent_servers_to_count() {
  Databases five({.servers = {5, 2, 9, 7, 1}});
  five.position = {{5, 50}, {2, 0}, {9, 0}, {7, 40}, {1, 0}};
  five.is_up[2] = five.is_up[9] = five.is_up[1] = false;
  five.run(1s);
  five.expect_acknowledged(0);
  five.position = {{5, 50}, {2, 10}, {9, 20}, {7, 40}, {1, 30}};
  five.is_up[2] = five.is_up[9] = five.is_up[1] = true;
  five.run(10s);
  five.is_up[7] = false;
  five.run(10s);
  five.expect_acknowledged(30);
  five.is_up[5] = false;
  five.run(15s);
  five.expect_primary(
      NodeId(1),
      "servers 5 and 7 have stopped, and server 1 has the most writes of the others (8g.7)");
  five.position[1] = five.position[2] = 45;
  five.run(1s);
  require(five.acknowledged() <= 30,
          "server 1 took over with 30 writes, so the later ones of servers 5 and 7 are lost. Only "
          "2 of 5 "
          "servers have new ones, but the monitor acknowledges {} (8g.7)",
          five.acknowledged());
}

GRADED_TEST(Monitor, NoAcknowledgedWriteIsLost, 2,
            "the new primary has the most writes of a majority (8g.7)") {
  Databases databases;
  databases.run(10s);
  databases.expect_acknowledged(100);
  databases.position = {{5, 205}, {2, 201}, {9, 203}};
  databases.run(1s);
  databases.expect_acknowledged(203);
  databases.is_up[5] = false;
  databases.run(15s);
  databases.expect_primary(NodeId(9),
                           "server 5 has stopped, and server 9 has more writes than server 2 "
                           "(8g.7)");
  databases.is_up[9] = false;
  databases.run(30s);
  databases.expect_primary(std::nullopt,
                           "only server 2 is heard, and others may have acknowledged writes "
                           "that it lacks (8g.7)");
  databases.is_up[5] = true;
  databases.position[5] = 203;  // server 9 lacked the others, so they are lost
  databases.run(15s);
  databases.expect_primary(NodeId(5), "server 5 is back, and has more writes than server 2 (8g.7)");

  Databases four({.servers = {5, 2, 9, 7}});
  four.position = {{5, 14}, {2, 13}, {9, 12}, {7, 11}};
  four.run(10s);
  four.expect_acknowledged(12);
  four.is_up[5] = four.is_up[7] = false;
  four.run(30s);
  four.expect_primary(std::nullopt, "only 2 of 4 servers are heard, which is no majority (8g.7)");
  expect_lost_writes_not_to_count();
  expect_silent_servers_to_count();
}

}  // namespace
}  // namespace octet::service::trial
