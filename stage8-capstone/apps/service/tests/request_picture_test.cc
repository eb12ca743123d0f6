#include "stage8-capstone/apps/service/electives/tracing/request_picture.h"

#include <gtest/gtest.h>

#include "runtime/tests/trace/xml_problem.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;

SpanRecord span(std::string server, std::string callee, std::string parent, std::string id,
                std::chrono::milliseconds begin, std::chrono::milliseconds end) {
  return {.server = std::move(server),
          .name = "GET /?search=\"<>&",
          .callee = std::move(callee),
          .span = {.trace_id = "1", .span_id = std::move(id), .parent_id = std::move(parent)},
          .begin = std::chrono::system_clock::time_point(begin),
          .end = std::chrono::system_clock::time_point(end)};
}

/// Builds a trace in which gateway 1 fails and the balancer retries at gateway 2.
std::vector<SpanRecord> retry() {
  std::vector<SpanRecord> trace{span("frontend", "balancer", "", "1", 0ms, 9ms),
                                span("balancer", "gateway-1", "1", "2", 1ms, 3ms),
                                span("balancer", "gateway-2", "1", "3", 5ms, 8ms),
                                span("gateway-2", "", "3", "4", 6ms, 7ms)};
  trace[1].has_failed = true;
  return trace;
}

TEST(RequestPicture, CountsAFailureWhereItBegan) {
  std::vector<SpanRecord> trace = retry();
  EXPECT_EQ(summary_of(trace).duration, 9ms);
  EXPECT_EQ(summary_of(trace).failures, 1u);
  trace[0].has_failed = true;  // propagated from the failed attempt
  EXPECT_EQ(summary_of(trace).failures, 1u);
}

TEST(RequestPicture, HasEveryServer) {
  const std::string picture = request_picture(retry());
  EXPECT_EQ(xml_problem(picture), "");
  for (const char* const server : {">frontend<", ">balancer<", ">gateway-1<", ">gateway-2<"}) {
    EXPECT_NE(picture.find(server), std::string::npos) << server;
  }
}

}  // namespace
}  // namespace octet::service::app
