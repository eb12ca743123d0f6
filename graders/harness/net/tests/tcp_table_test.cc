#include "graders/harness/kernel/tcp_table.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <asio/buffer.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/read.hpp>
#include <asio/write.hpp>

namespace octet::grading {
namespace {

using asio::ip::tcp;

constexpr int syn_sent = 2;

const tcp::endpoint any_port(asio::ip::address_v4::loopback(), 0);

TEST(TcpTable, LooksUpASocketByDescriptor) {
  asio::io_context io;
  tcp::acceptor acceptor(io, any_port);
  tcp::socket client(io);
  EXPECT_FALSE(tcp_socket_of(client.native_handle())) << "an unopened socket should not be found";
  EXPECT_FALSE(tcp_socket_of(acceptor.native_handle())) << "a listening socket should not be found";

  client.connect(acceptor.local_endpoint());
  const auto end = tcp_socket_of(client.native_handle());
  ASSERT_TRUE(end);
  EXPECT_EQ(end->local_port, client.local_endpoint().port());
  EXPECT_EQ(end->remote_port, acceptor.local_endpoint().port());
}

TEST(TcpTable, OmitsOtherAddressesWithTheSamePort) {
  asio::io_context io;
  const tcp::acceptor ours(io, any_port);
  const std::uint16_t port = ours.local_endpoint().port();
  const tcp::acceptor stranger(io, {asio::ip::make_address_v4("127.0.0.2"), port});
  tcp::socket client(io);
  client.connect(stranger.local_endpoint());

  const auto has_port = [&](const TcpSocketInfo& end) {
    return end.local_port == port || end.remote_port == port;
  };
  EXPECT_EQ(std::ranges::count_if(tcp_table(), has_port), 1)
      << "only our listener should be listed";
}

TEST(TcpTable, BytesAreInFlightUntilReadable) {
  asio::io_context io;
  tcp::acceptor acceptor(io, any_port);
  tcp::socket client(io);
  client.connect(acceptor.local_endpoint());
  tcp::socket peer = acceptor.accept();

  TcpSocketInfo end = tcp_socket_of(client.native_handle()).value();
  EXPECT_FALSE(has_bytes_in_flight(end));
  end.unacknowledged = 5;
  EXPECT_TRUE(has_bytes_in_flight(end)) << "the bytes were sent but have not reached the peer";

  asio::write(client, asio::buffer("hello", 5));
  std::array<char, 1> first = {};
  asio::read(peer, asio::buffer(first));  // the other four bytes have arrived, too
  EXPECT_FALSE(has_bytes_in_flight(end)) << "the peer has something to read";
}

TEST(TcpTable, AMissingPeerMeansAResetIsInFlight) {
  asio::io_context io;
  tcp::acceptor acceptor(io, any_port);
  tcp::socket client(io);
  client.connect(acceptor.local_endpoint());

  TcpSocketInfo end = tcp_socket_of(client.native_handle()).value();
  end.remote_port = 1;
  EXPECT_TRUE(has_bytes_in_flight(end));
}

TEST(TcpTable, AHandshakeIsInFlightUnlessAcceptIsPending) {
  asio::io_context io;
  tcp::acceptor acceptor(io, any_port);
  const TcpSocketInfo attempt = {
      .local_port = 1, .remote_port = acceptor.local_endpoint().port(), .state = syn_sent};
  EXPECT_TRUE(has_bytes_in_flight(attempt)) << "the kernel is about to answer";

  tcp::socket client(io);
  client.connect(acceptor.local_endpoint());
  EXPECT_FALSE(has_bytes_in_flight(attempt))
      << "the handshake is waiting for accept(), not for the kernel";
}

}  // namespace
}  // namespace octet::grading
