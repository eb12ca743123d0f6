#include <gtest/gtest.h>

#include "tools/tests/proxy_fixture.h"

namespace octet::chaos {
namespace {

using namespace std::chrono_literals;

std::string sample(std::size_t size) {
  std::string bytes;
  for (std::size_t i = 0; i < size; ++i) bytes += static_cast<char>(i * 7 + i / 256);
  return bytes;
}

TEST(Chaos, EndOfStreamPassesAndLeavesTheOtherDirectionOpen) {
  ProxyFixture fixture({});
  fixture.client_sends("last words");
  fixture.client.socket.shutdown(asio::socket_base::shutdown_send);
  fixture.settle();
  EXPECT_EQ(fixture.server.received, "last words");
  EXPECT_EQ(fixture.server.read_error, asio::error::eof);
  fixture.server_sends("heard");
  EXPECT_EQ(fixture.client.received, "heard");
  EXPECT_FALSE(fixture.client.read_error);
}

TEST(Chaos, PiecesAndJitterKeepEveryByteInOrder) {
  ProxyFixture fixture({.delay = 50ms, .jitter = 20ms, .chunk = 3});
  const std::string bytes = sample(200);
  for (std::size_t at = 0; at < bytes.size(); at += 20) {
    fixture.client_sends(bytes.substr(at, 20));
    fixture.advance(1ms);
  }
  fixture.advance(1s);
  EXPECT_EQ(fixture.server.received, bytes);
  EXPECT_TRUE(fixture.has_event("client -> server: 3 bytes"));
}

TEST(Chaos, NothingArrivesBeforeItsDelay) {
  ProxyFixture fixture({.delay = 50ms});
  fixture.client_sends("late");
  fixture.advance(49ms);
  EXPECT_EQ(fixture.server.received, "");
  fixture.advance(1ms);
  EXPECT_EQ(fixture.server.received, "late");
}

TEST(Chaos, CutClosesBothEnds) {
  ProxyFixture fixture({.cut = 1s});
  fixture.advance(990ms);
  EXPECT_FALSE(fixture.client.read_error);
  fixture.advance(10ms);
  EXPECT_EQ(fixture.client.read_error, asio::error::eof);
  EXPECT_EQ(fixture.server.read_error, asio::error::eof);
}

TEST(Chaos, BlackholeTakesBytesAndSaysNothing) {
  ProxyFixture fixture({.blackhole = 1s});
  fixture.client_sends("before");
  fixture.advance(1s);
  fixture.client_sends("after");
  fixture.server_sends("reply");
  fixture.advance(1h);
  EXPECT_EQ(fixture.server.received, "before");
  EXPECT_EQ(fixture.client.received, "");
  EXPECT_FALSE(fixture.client.read_error);
  EXPECT_TRUE(fixture.has_event("client -> server: dropped"));
}

TEST(Chaos, BlackholeFromTheStartNeverReachesTheServer) {
  ProxyFixture fixture({.blackhole = 0s});
  fixture.client_sends("anyone?");
  fixture.advance(1h);
  EXPECT_FALSE(fixture.server.socket.is_open());
  EXPECT_FALSE(fixture.client.read_error);
}

TEST(Chaos, BandwidthIsALimit) {
  ProxyFixture fixture({.bandwidth = 1000});
  fixture.client_sends(sample(3000));
  fixture.advance(1s);
  EXPECT_GE(fixture.server.received.size(), 900u);
  EXPECT_LE(fixture.server.received.size(), 1100u);
  for (int second = 0; second < 25; ++second) fixture.advance(100ms);
  EXPECT_EQ(fixture.server.received, sample(3000));
}

TEST(Chaos, ASlowReaderSlowsItsSender) {
  ProxyFixture fixture({.delay = 1h});
  constexpr std::size_t max = 64 << 20;
  EXPECT_LT(fixture.client_sends_until_full(max), max) << "the proxy holds more than its limit";
}

}  // namespace
}  // namespace octet::chaos
