#include "stage8-capstone/apps/service/metrics/alerts.h"

#include <gtest/gtest.h>

#include <chrono>

#include "stage8-capstone/apps/service/dashboard/alert_evaluator.h"
#include "stage8-capstone/apps/service/metrics/request_counter.h"
#include "stage8-capstone/apps/service/metrics/upstream_stats.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;
using Texts = std::vector<std::string>;

Clock::time_point second(int count) {
  return Clock::time_point(std::chrono::seconds(count));
}

/// Builds the metrics page of an outer balancer with one upstream.
std::string balancer_page(RequestCounter& requests, Clock::time_point now,
                          const UpstreamStats& traffic = {}) {
  return metrics_page(metrics_of({{"frontend-1:18011", traffic}})).body +
         metrics_page(requests.metrics("balancer-1", now)).body;
}

TEST(Alerts, FireOnceAfterTenSecondsAndResolveOnce) {
  Alerts alerts;
  EXPECT_EQ(alerts.update({.error_ratio = 0.2}, second(100)), Texts());
  EXPECT_EQ(alerts.update({.error_ratio = 0.2}, second(109)), Texts());
  EXPECT_EQ(alerts.firing(), Texts());

  EXPECT_EQ(alerts.update({.error_ratio = 0.3}, second(110)),
            Texts{"alert fires: ClientsSeeErrors (30 %)"});
  EXPECT_EQ(alerts.update({.error_ratio = 0.4}, second(111)), Texts());
  EXPECT_EQ(alerts.firing(), Texts{"ClientsSeeErrors (40 %)"});

  EXPECT_EQ(alerts.update({.error_ratio = 0.05}, second(112)),
            Texts{"alert resolved: ClientsSeeErrors"});
  EXPECT_EQ(alerts.update({}, second(113)), Texts());
  EXPECT_EQ(alerts.firing(), Texts());
}

TEST(Alerts, HoldTimeRestartsWhenTheConditionClears) {
  Alerts alerts;
  alerts.update({.p99_ms = 200}, second(0));
  EXPECT_EQ(alerts.update({.p99_ms = 150}, second(8)), Texts());

  alerts.update({.p99_ms = 200}, second(9));
  EXPECT_EQ(alerts.update({.p99_ms = 200}, second(18)), Texts());
  EXPECT_EQ(alerts.update({.p99_ms = 200}, second(19)),
            Texts{"alert fires: ClientsWait (p99 200 ms)"});
}

TEST(Alerts, EachServerHasItsOwn) {
  Alerts alerts;
  alerts.update({.down = {"gateway-1"}}, second(0));
  alerts.update({.down = {"gateway-1", "gateway-2"}}, second(5));
  alerts.update({.down = {"gateway-1", "gateway-2"}}, second(10));
  EXPECT_EQ(alerts.firing(), Texts{"ServerIsDown gateway-1"});
}

TEST(Readings, OnlyTheLastAttemptOfARequestCounts) {
  RequestCounter requests;
  requests.add("too early", /*has_failed=*/true, second(0));
  const std::string earlier = balancer_page(requests, second(5));

  requests.add("retried", /*has_failed=*/true, second(5));
  requests.add("lost", /*has_failed=*/true, second(5));
  EXPECT_EQ(readings_between(earlier, balancer_page(requests, second(6))).error_ratio, 0);

  requests.add("retried", /*has_failed=*/false, second(6));
  requests.add("lost", /*has_failed=*/true, second(6));
  EXPECT_EQ(readings_between(earlier, balancer_page(requests, second(8))).error_ratio, 0.5);
}

TEST(Readings, ABalancerWithoutUpstreamsFailsAllClients) {
  RequestCounter requests;
  UpstreamStats drained;
  drained.is_usable = false;
  const std::string page = balancer_page(requests, second(0), drained);
  EXPECT_EQ(readings_between(page, page).error_ratio, 1);
}

}  // namespace
}  // namespace octet::service::app
