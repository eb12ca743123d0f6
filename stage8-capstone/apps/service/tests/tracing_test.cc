#include <gtest/gtest.h>
#include <zlib.h>

#include <string>
#include <vector>

#include "stage8-capstone/apps/service/electives/tracing/collector.h"
#include "stage8-capstone/apps/service/electives/tracing/order_traces.h"
#include "stage8-capstone/apps/service/electives/tracing/otlp.h"
#include "stage8-capstone/apps/service/electives/tracing/root_spans.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;

std::string gzipped(std::string text) {
  z_stream stream{};
  deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, 16 + MAX_WBITS, 8, Z_DEFAULT_STRATEGY);
  std::string compressed(deflateBound(&stream, text.size()), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(text.data());
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(compressed.data());
  stream.avail_out = static_cast<uInt>(compressed.size());

  EXPECT_EQ(deflate(&stream, Z_FINISH), Z_STREAM_END);
  compressed.resize(stream.total_out);
  deflateEnd(&stream);
  return compressed;
}

class Receiver {
 public:
  http::Response post(const HeaderList& headers, const std::string& body) {
    return *collector_.answer(
        {.method = "POST", .target = "/v1/traces", .headers = headers, .body = body});
  }

  bool has_trace(const std::string& id) {
    return collector_.answer({.target = "/trace/" + id})->status == 200;
  }

 private:
  asio::io_context io_{1};
  Collector collector_{io_, [](const std::string& address) { return address; }};
};

TEST(OtlpReceiver, AcceptsGzip) {
  const HeaderList gzip{{"content-encoding", "gzip"}};
  const std::string spans = write_otlp(
      "shop", {{.server = "shop", .name = "GET", .span = {.trace_id = "1a", .span_id = "2b"}}});
  const std::string two_members = gzipped(spans.substr(0, 20)) + gzipped(spans.substr(20));
  Receiver receiver;

  EXPECT_EQ(receiver.post(gzip, two_members.substr(0, two_members.size() - 1)).status, 400u);
  EXPECT_EQ(receiver.post(gzip, spans).status, 400u);
  EXPECT_FALSE(receiver.has_trace("1a"));

  EXPECT_EQ(receiver.post(gzip, two_members).status, 200u);
  EXPECT_TRUE(receiver.has_trace("1a"));
}

TEST(OtlpReceiver, NamesTheLimitOfADecompressedBody) {
  const http::Response response =
      Receiver().post({{"Content-Encoding", "gzip"}}, gzipped(std::string(5 << 20, ' ')));
  EXPECT_EQ(response.status, 413u);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "4194304 bytes", response.body);
}

TEST(OtlpReceiver, RejectsOtherEncodings) {
  EXPECT_EQ(Receiver().post({{"Content-Encoding", "zstd"}}, "{}").status, 415u);
  EXPECT_EQ(Receiver().post({{"Content-Type", "application/x-protobuf"}}, "").status, 415u);
}

/// The JSON encoding of Protocol Buffers omits empty lists.
TEST(OtlpReceiver, AcceptsARequestWithoutSpans) {
  for (const char* const body :
       {"{}", R"({"resourceSpans": [{}]})", R"({"resourceSpans": [{"scopeSpans": [{}]}]})"}) {
    EXPECT_EQ(Receiver().post({}, body).status, 200u) << body;
  }
}

TEST(TraceState, IsJoinedAndThenCutBetweenEntries) {
  EXPECT_EQ(tracestate_of({{"tracestate", "a=1"}, {"Host", "shop"}, {"TraceState", "b=2"}}),
            "a=1,b=2");
  EXPECT_EQ(tracestate_of({{"tracestate", "a=1,b=" + std::string(600, '2')}}), "a=1");
}

/// A proxy with a timeout of three seconds, which has started a trace at time 0.
struct TracingProxy {
  TracingProxy() { roots.begin({.trace_id = "t", .span_id = "root"}, {}); }

  void attempt(const Span& span, Clock::duration end, Outcome outcome) {
    roots.add(
        {.span = span, .host = {}, .begin = {}, .end = Clock::time_point(end), .outcome = outcome});
  }

  std::vector<RootSpans::Root> ended;
  RootSpans roots{3s, [this](const RootSpans::Root& root) { ended.push_back(root); }};
};

const Span child_of_root{.trace_id = "t", .span_id = "attempt", .parent_id = "root"};

TEST(RootSpans, EndWithASuccessfulRetry) {
  TracingProxy proxy;
  proxy.attempt(child_of_root, 1s, Outcome::failure);
  proxy.roots.expire(Clock::time_point(2s));
  proxy.attempt(child_of_root, 2s, Outcome::success);

  ASSERT_EQ(proxy.ended.size(), 1u);
  EXPECT_EQ(proxy.ended[0].end, Clock::time_point(2s));
  EXPECT_FALSE(proxy.ended[0].has_failed);
}

TEST(RootSpans, EndWithTheLastFailure) {
  TracingProxy proxy;
  proxy.attempt(child_of_root, 1s, Outcome::failure);
  proxy.roots.expire(Clock::time_point(4s));

  ASSERT_EQ(proxy.ended.size(), 1u);
  EXPECT_EQ(proxy.ended[0].end, Clock::time_point(1s));
  EXPECT_TRUE(proxy.ended[0].has_failed);
}

TEST(RootSpans, AreNotRecordedTwiceIfTheyAreAnAttempt) {
  TracingProxy proxy;
  proxy.attempt({.trace_id = "t", .span_id = "root"}, 1s, Outcome::failure);
  proxy.attempt(child_of_root, 2s, Outcome::success);
  proxy.roots.expire(Clock::time_point(1h));

  EXPECT_TRUE(proxy.ended.empty());
}

TEST(OrderTraces, AnnounceEachOpenOrderOnceToEachPeer) {
  OrderTraces gateway;
  const std::uint64_t first = gateway.open({7, {"parent of 7", ""}});
  EXPECT_EQ(gateway.announce(1).size(), 1u);
  EXPECT_EQ(gateway.announce(1).size(), 0u);

  gateway.open({8, {"parent of 8", "k=v"}});
  gateway.close(first);
  OrderTraces server;
  for (const OrderTrace& trace : gateway.announce(2)) server.learn(trace);

  EXPECT_EQ(server.find(7).traceparent, "");
  EXPECT_EQ(server.find(8).traceparent, "parent of 8");
  EXPECT_EQ(server.find(8).tracestate, "k=v");
}

}  // namespace
}  // namespace octet::service::app
