#include <gtest/gtest.h>
#include <linux/sockios.h>
#include <sys/ioctl.h>

#include <array>
#include <asio/write.hpp>

#include "tools/student/chaos/proxy.h"

namespace octet::chaos {
namespace {

using namespace std::chrono_literals;

const asio::ip::tcp::endpoint any_port(asio::ip::address_v4::loopback(), 0);

/// Connects a client to a server through the proxy, letting the test control both peers and advance
/// virtual time explicitly.
class ProxyFixture {
 public:
  struct Peer {
    asio::ip::tcp::socket socket;     // for `server`, closed until the proxy connects
    std::string received = {};        // all bytes received so far
    std::error_code read_error = {};  // eof, connection_reset, or no error
  };

  explicit ProxyFixture(Faults faults) {
    Clock::use_virtual_time(&virtual_time_);
    acceptor_.async_accept(server.socket,
                           [this](std::error_code) { server.socket.non_blocking(true); });
    const auto note = [this](const std::string& line, bool) { events_ += line + '\n'; };

    proxy.emplace(io_, ProxyOptions{any_port, acceptor_.local_endpoint(), faults, 1, note});
    client.socket.connect({any_port.address(), proxy->port()});
    client.socket.non_blocking(true);
    while (!has_event("accepted")) io_.run_one();
    settle();
  }
  ~ProxyFixture() { Clock::use_virtual_time(nullptr); }

  void client_sends(std::string_view bytes) { send(client, bytes); }
  void server_sends(std::string_view bytes) { send(server, bytes); }

  /// Runs handlers until the network and the event loop are idle, and then reads from both sockets.
  void settle() {
    // Require two quiet rounds, since an ACK can arrive before the data is reported as readable.
    for (int quiet = 0; quiet < 2;) {
      quiet = io_.poll() == 0 && is_flushed(client) && is_flushed(server) ? quiet + 1 : 0;
    }
    receive(client);
    receive(server);
  }

  /// Moves the clock in small steps and settles after each.
  void advance(Clock::duration by) {
    constexpr int steps = 10;
    for (int step = 0; step < steps; ++step) {
      virtual_time_ += by.count() / steps;
      // Adding an already expired timer forces Asio to recheck the clock.
      Timer wakeup(io_, Clock::time_point());
      bool has_fired = false;
      wakeup.async_wait([&](std::error_code) { has_fired = true; });
      while (!has_fired) io_.run_one();
      settle();
    }
  }

  /// Sends without reading at the server until the socket and proxy buffers are full.
  std::size_t client_sends_until_full(std::size_t max) {
    const std::string bytes(64 << 10, 'x');
    std::size_t sent = 0;
    int refused = 0;
    // One failed write isn't conclusive, since the proxy might still drain the buffer.
    while (sent < max && refused < 3) {
      std::error_code error;
      sent += client.socket.write_some(asio::buffer(bytes), error);
      refused = error ? refused + 1 : 0;
      io_.poll();
    }
    return sent;
  }

  bool has_event(std::string_view text) const { return events_.find(text) != std::string::npos; }

 private:
  /// Whether the receiving kernel has acknowledged every byte that `peer` sent.
  static bool is_flushed(Peer& peer) {
    int unsent = 0;
    return ioctl(peer.socket.native_handle(), SIOCOUTQ, &unsent) != 0 || unsent == 0;
  }

  static void receive(Peer& peer) {
    std::array<char, 4096> buffer;
    while (peer.socket.is_open() && !peer.read_error) {
      std::error_code error;
      peer.received.append(buffer.data(), peer.socket.read_some(asio::buffer(buffer), error));
      if (error == asio::error::would_block) return;
      peer.read_error = error;
    }
  }

  void send(Peer& peer, std::string_view bytes) {
    asio::write(peer.socket, asio::buffer(bytes));
    settle();
  }

  std::atomic<std::int64_t> virtual_time_ = 3'600'000'000'000;
  asio::io_context io_;
  asio::ip::tcp::acceptor acceptor_{io_, any_port};
  std::string events_;

 public:  // declared last because these depend on the members above
  Peer client{asio::ip::tcp::socket(io_)};
  Peer server{asio::ip::tcp::socket(io_)};
  std::optional<Proxy> proxy;
};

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
