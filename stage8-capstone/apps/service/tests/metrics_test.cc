#include <gtest/gtest.h>

#include <chrono>

#include "stage8-capstone/apps/service/dashboard/monitor.h"
#include "stage8-capstone/apps/service/metrics/upstream_stats.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;

const std::string balancer = "balancer-1";
constexpr const char* fast = "fast:80";
constexpr const char* slow = "[fd00::1]:80";

UpstreamStats traffic_of(Clock::duration duration, int count) {
  UpstreamStats traffic;
  for (int i = 0; i < count; ++i) traffic.add(duration, /*has_failed=*/false);
  return traffic;
}

std::string page_of(const std::map<std::string, UpstreamStats>& upstreams) {
  return metrics_page(metrics_of(upstreams)).body;
}

TEST(UpstreamStats, PercentilesAreCloseToTheDurations) {
  UpstreamStats traffic = traffic_of(3ms, 98);
  traffic.merge(traffic_of(700ms, 2));
  EXPECT_NEAR(traffic.percentile(0.5), 3, 0.5);
  EXPECT_NEAR(traffic.percentile(0.99), 700, 100);
  EXPECT_EQ(traffic_of(1h, 1).percentile(0.99), 8000);
}

TEST(UpstreamStats, MetricsAreReadAsTheyWereWritten) {
  UpstreamStats traffic = traffic_of(3ms, 5);
  traffic.add(20s, /*has_failed=*/true);
  traffic.is_usable = false;
  traffic.in_progress = 7;

  const auto read = parse_upstream_stats(page_of({{fast, traffic}, {slow, UpstreamStats()}}));
  ASSERT_EQ(read.size(), 2U);
  EXPECT_EQ(read.at(fast).buckets, traffic.buckets);
  EXPECT_EQ(read.at(fast).failures, 1U);
  EXPECT_EQ(read.at(fast).in_progress, 7U);
  EXPECT_FALSE(read.at(fast).is_usable);
  EXPECT_TRUE(read.at(slow).is_usable);
}

TEST(Gauges, AreReadAsTheyWereWritten) {
  Gauges gauges;
  for (const char* const server : {"database-1", "database-2"}) {
    const Metrics page = {gauge("octet_primary", "Help.", server, 0),
                          gauge("octet_replication_lag_bytes", "Help.", server, 12'345'678)};
    read_gauges(metrics_page(page).body, gauges);
  }
  const Gauges::mapped_type expected = {{"octet_primary", 0},
                                        {"octet_replication_lag_bytes", 12'345'678}};
  EXPECT_EQ(gauges, (Gauges{{"database-1", expected}, {"database-2", expected}}));
}

TEST(Monitor, StatsCoverOnlyTheLatestInterval) {
  Monitor monitor;
  const Clock::time_point begin(1h);
  UpstreamStats traffic = traffic_of(700ms, 100);
  monitor.read(balancer, {{fast, traffic}, {slow, {}}}, begin);

  traffic.merge(traffic_of(3ms, 50));
  monitor.read(balancer, {{fast, traffic}, {slow, traffic_of(250ms, 10)}}, begin + 2s);

  EXPECT_EQ(monitor.of_upstream(net::parse_address(fast))["rate"], 25);
  EXPECT_LT(monitor.of_upstream(net::parse_address(fast))["p99"], 4);
  EXPECT_EQ(monitor.of_reporter(balancer)["rate"], 30);
  EXPECT_GT(monitor.of_reporter(balancer)["p99"], 190);
}

TEST(Monitor, GoodputIsZeroWhileEveryRequestFails) {
  Monitor monitor;
  const Clock::time_point begin(1h);
  UpstreamStats traffic = traffic_of(3ms, 100);
  monitor.read(balancer, {{fast, traffic}}, begin);

  for (int i = 0; i < 20; ++i) traffic.add(3ms, /*has_failed=*/true);
  monitor.read(balancer, {{fast, traffic}}, begin + 1s);

  EXPECT_EQ(monitor.of_reporter(balancer).at("rate"), 20);
  EXPECT_EQ(monitor.of_reporter(balancer).at("goodput"), 0);
}

TEST(Monitor, ABalancerThatRestartsCountsFromZero) {
  Monitor monitor;
  const Clock::time_point begin(1h);
  monitor.read(balancer, {{fast, traffic_of(3ms, 100)}}, begin);

  monitor.read(balancer, {{fast, traffic_of(3ms, 8)}}, begin + 2s);
  EXPECT_EQ(monitor.of_upstream(net::parse_address(fast))["rate"], 4);
}

TEST(Monitor, AFirstReportGivesNoRate) {
  Monitor monitor;
  const Clock::time_point begin(1h);
  monitor.read(balancer, {{fast, traffic_of(3ms, 100)}}, begin);
  EXPECT_FALSE(monitor.of_reporter(balancer).contains("rate"));

  monitor.forget(balancer);
  EXPECT_TRUE(monitor.of_upstream(net::parse_address(fast)).empty());

  monitor.read(balancer, {{fast, traffic_of(3ms, 200)}}, begin + 60s);
  EXPECT_FALSE(monitor.of_reporter(balancer).contains("rate"));
}

TEST(Monitor, AnUpstreamThatReturnsDoesNotRepeatItsOldTraffic) {
  Monitor monitor;
  const Clock::time_point begin(1h);
  const UpstreamStats traffic = traffic_of(3ms, 170);
  monitor.read(balancer, {{fast, traffic}, {slow, {}}}, begin);
  monitor.read(balancer, {{slow, {}}}, begin + 1s);

  monitor.read(balancer, {{fast, traffic}, {slow, {}}}, begin + 2s);
  EXPECT_EQ(monitor.of_reporter(balancer).at("rate"), 0);
}

TEST(Monitor, ARareFailureIsNotRoundedAway) {
  Monitor monitor;
  const Clock::time_point begin(1h);
  monitor.read(balancer, {{fast, {}}}, begin);

  UpstreamStats traffic = traffic_of(3ms, 99);
  traffic.add(3ms, /*has_failed=*/true);
  monitor.read(balancer, {{fast, traffic}}, begin + 3s);

  EXPECT_EQ(monitor.of_reporter(balancer).at("goodput"), 33);
  EXPECT_EQ(monitor.of_reporter(balancer).at("rate"), 34);
}

TEST(Monitor, AddsUpTheTrafficOfTwinBalancers) {
  const Clock::time_point begin(1h);
  Monitor monitor;
  for (const char* const twin : {"balancer-1", "balancer-1b"}) {
    monitor.read(twin, {{fast, {}}}, begin);
    monitor.read(twin, {{fast, traffic_of(3ms, 10)}}, begin + 1s);
  }
  EXPECT_EQ(monitor.of_upstream(net::parse_address(fast))["rate"], 20);

  monitor.forget("balancer-1");
  EXPECT_EQ(monitor.of_upstream(net::parse_address(fast))["rate"], 10);
}

}  // namespace
}  // namespace octet::service::app
