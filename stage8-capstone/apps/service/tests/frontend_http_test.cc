// Tests the frontend's status codes and headers, and the traces and metrics that it reports.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdio>
#include <cstdlib>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>

#include "stage8-capstone/apps/service/tests/frontend_fixture.h"

namespace octet::service::app::frontend_tests {
namespace {

TEST(Frontend, APageWithoutASeatMapCountsAsAnError) {
  Service service;
  service.gateway.status = 502;
  EXPECT_EQ(service.ask({{}}).at(0).status, 502u);
}

TEST(Frontend, AShedPurchaseCountsAsAnError) {
  Service service;
  service.gateway.status = 429;
  EXPECT_EQ(service.ask({purchase}).at(0).status, 429u);
}

TEST(Frontend, ForwardsRetryAfter) {
  Service service;
  service.gateway.status = 429;
  EXPECT_EQ(find_header(service.ask({{.target = "/seats"}}).at(0).headers, "Retry-After"), "1");
}

TEST(Frontend, HeadStatesTheLengthOfTheBody) {
  Service service;
  const auto responses =
      service.ask({{.target = "/seats"}, {.method = "HEAD", .target = "/seats"}});
  EXPECT_EQ(find_header(responses[1].headers, "Content-Length"),
            std::to_string(responses[0].body.size()));
}

TEST(Frontend, AnInvalidFormNeverReachesAGateway) {
  Service service;
  EXPECT_EQ(service.ask({{.target = "/?section=8"}}).at(0).status, 400u);
  for (const char* const form : {"customer=1&seat=64", "customer=0&seat=1", "customer=1&seat=x"}) {
    EXPECT_EQ(service.ask({{.method = "POST", .body = form}}).at(0).status, 400u) << form;
  }
  EXPECT_TRUE(service.gateway.targets.empty());
}

TEST(Frontend, NothingBeginsAfterTheDeadline) {
  Service service;
  const http::Request late{.target = "/seats", .headers = {{"Time-Left-Ms", "0"}}};
  EXPECT_EQ(service.ask({late}).at(0).status, 504u);
  EXPECT_EQ(service.gateway.targets.size(), 0u);
}

TEST(Frontend, ARequestLeavesOneTrace) {
  Service service;
  service.ask({{.target = "/seats?section=3"}});

  std::set<std::string> traces;
  std::set<std::string> names;
  for (const SpanRecord& span : service.spans(3)) {
    traces.insert(span.span.trace_id);
    names.insert(fmt::format("{}: {}", span.server, span.name));
  }

  EXPECT_EQ(traces.size(), 1u);
  EXPECT_EQ(names, (std::set<std::string>{"gateway-1: GET /seats", "frontend-1: GET /seats",
                                          "frontend-1: ask a gateway"}));
}

TEST(Frontend, TraceStateStaysOnlyWithItsTrace) {
  Service service;
  const auto state_after = [&](const std::string& parent) {
    service.ask(
        {{.target = "/seats", .headers = {{"traceparent", parent}, {"tracestate", "k=v"}}}});
    return service.gateway.tracestate;
  };

  EXPECT_EQ(state_after("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"), "k=v");
  EXPECT_EQ(state_after("bad"), std::nullopt);
}

TEST(Frontend, PrometheusUnderstandsTheNumbers) {
  if (std::system("promtool --version > /dev/null 2>&1") != 0) {
    GTEST_SKIP() << "promtool is missing: sudo apt-get install -y prometheus";
  }

  Service service;
  service.ask({{}, {.target = "/nothing"}});
  const http::Response metrics = service.ask({{.target = "/metrics"}}).at(0);

  std::FILE* const promtool = popen("promtool check metrics", "w");
  if (promtool == nullptr) throw std::runtime_error("cannot start promtool");
  std::fputs(metrics.body.c_str(), promtool);
  EXPECT_EQ(pclose(promtool), 0) << metrics.body;
}

}  // namespace
}  // namespace octet::service::app::frontend_tests
