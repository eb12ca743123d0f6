#include <gtest/gtest.h>

#include "tools/tests/line.h"

namespace octet::chaos {
namespace {

using namespace std::chrono_literals;

std::string sample(std::size_t size) {
  std::string bytes;
  for (std::size_t i = 0; i < size; ++i) bytes += static_cast<char>(i * 7 + i / 256);
  return bytes;
}

TEST(Chaos, EndOfStreamPassesAndLeavesTheOtherDirectionOpen) {
  Line line({});
  line.client_sends("last words");
  line.client.socket.shutdown(asio::socket_base::shutdown_send);
  line.settle();
  EXPECT_EQ(line.server.received, "last words");
  EXPECT_EQ(line.server.ending, asio::error::eof);
  line.server_sends("heard");
  EXPECT_EQ(line.client.received, "heard");
  EXPECT_FALSE(line.client.ending);
}

TEST(Chaos, PiecesAndJitterKeepEveryByteInOrder) {
  Line line({.delay = 50ms, .jitter = 20ms, .chunk = 3});
  const std::string bytes = sample(200);
  for (std::size_t at = 0; at < bytes.size(); at += 20) {
    line.client_sends(bytes.substr(at, 20));
    line.advance(1ms);
  }
  line.advance(1s);
  EXPECT_EQ(line.server.received, bytes);
  EXPECT_TRUE(line.has_event("client -> server: 3 bytes"));
}

TEST(Chaos, NothingArrivesBeforeItsDelay) {
  Line line({.delay = 50ms});
  line.client_sends("late");
  line.advance(49ms);
  EXPECT_EQ(line.server.received, "");
  line.advance(1ms);
  EXPECT_EQ(line.server.received, "late");
}

TEST(Chaos, CutClosesBothEnds) {
  Line line({.cut = 1s});
  line.advance(990ms);
  EXPECT_FALSE(line.client.ending);
  line.advance(10ms);
  EXPECT_EQ(line.client.ending, asio::error::eof);
  EXPECT_EQ(line.server.ending, asio::error::eof);
}

TEST(Chaos, BlackholeTakesBytesAndSaysNothing) {
  Line line({.blackhole = 1s});
  line.client_sends("before");
  line.advance(1s);
  line.client_sends("after");
  line.server_sends("reply");
  line.advance(1h);
  EXPECT_EQ(line.server.received, "before");
  EXPECT_EQ(line.client.received, "");
  EXPECT_FALSE(line.client.ending);
  EXPECT_TRUE(line.has_event("client -> server: dropped"));
}

TEST(Chaos, BlackholeFromTheStartNeverReachesTheServer) {
  Line line({.blackhole = 0s});
  line.client_sends("anyone?");
  line.advance(1h);
  EXPECT_FALSE(line.server.socket.is_open());
  EXPECT_FALSE(line.client.ending);
}

TEST(Chaos, BandwidthIsALimit) {
  Line line({.bandwidth = 1000});
  line.client_sends(sample(3000));
  line.advance(1s);
  EXPECT_GE(line.server.received.size(), 900u);
  EXPECT_LE(line.server.received.size(), 1100u);
  for (int second = 0; second < 25; ++second) line.advance(100ms);
  EXPECT_EQ(line.server.received, sample(3000));
}

TEST(Chaos, ASlowReaderSlowsItsSender) {
  Line line({.delay = 1h});
  constexpr std::size_t most = 64 << 20;
  EXPECT_LT(line.client_sends_until_full(most), most) << "the proxy holds more than its limit";
}

}  // namespace
}  // namespace octet::chaos
