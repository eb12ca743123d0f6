#include "stage8-capstone/apps/service/electives/tracing/otlp.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;

const SpanRecord attempt{
    .server = "balancer",
    .name = "attempt",
    .callee = "18011",
    .span = {.trace_id = "0af7651916cd43dd8448eb211c80319c",
             .span_id = "b7ad6b7169203331",
             .parent_id = "00f067aa0ba902b7"},
    .begin = std::chrono::system_clock::time_point(1'544'712'660'000'000'007ns),
    .end = std::chrono::system_clock::time_point(1'544'712'661'000'000'000ns),
    .has_failed = true};

/// The names and types are those of the specification's example:
/// https://github.com/open-telemetry/opentelemetry-proto/blob/main/examples/trace.json
TEST(Otlp, IsWhatCollectorsExpect) {
  const auto request = nlohmann::json::parse(write_otlp("balancer", {attempt}));
  const auto& resource = request.at("resourceSpans").at(0);

  EXPECT_EQ(
      resource.at("resource").at("attributes"),
      nlohmann::json::parse(R"([{"key": "service.name", "value": {"stringValue": "balancer"}}])"));
  EXPECT_EQ(resource.at("scopeSpans").at(0).at("spans").at(0), nlohmann::json::parse(R"({
    "traceId": "0af7651916cd43dd8448eb211c80319c",
    "spanId": "b7ad6b7169203331",
    "parentSpanId": "00f067aa0ba902b7",
    "name": "attempt",
    "kind": 3,
    "startTimeUnixNano": "1544712660000000007",
    "endTimeUnixNano": "1544712661000000000",
    "attributes": [{"key": "peer.service", "value": {"stringValue": "18011"}}],
    "status": {"code": 2}
  })"));
}

TEST(Otlp, CanBeReadAgain) {
  const std::vector<SpanRecord> read = read_otlp(write_otlp("balancer", {attempt}));
  ASSERT_EQ(read.size(), 1u);
  EXPECT_EQ(read[0].server, "balancer");
  EXPECT_EQ(read[0].callee, "18011");
  EXPECT_EQ(read[0].span, attempt.span);
  EXPECT_EQ(read[0].begin, attempt.begin);
  EXPECT_EQ(read[0].duration(), attempt.duration());
  EXPECT_TRUE(read[0].has_failed);
}

TEST(Otlp, RefusesAnythingElse) {
  for (const char* const text :
       {"", "[]", R"({"resourceSpans": [{"scopeSpans": [{"spans": [{}]}]}]})"}) {
    EXPECT_THROW(read_otlp(text), std::exception) << text;
  }
}

TEST(Otlp, LimitsDepthAndLength) {
  const std::string nested = std::string(400'000, '[') + std::string(400'000, ']');
  EXPECT_THROW(read_otlp(R"({"resourceSpans": [{"resource": {"x": )" + nested + "}}]}"),
               std::invalid_argument);
  EXPECT_EQ(read_otlp(write_otlp(std::string(1'000, '['), {attempt})).at(0).server.size(), 200u);
}

}  // namespace
}  // namespace octet::service::app
