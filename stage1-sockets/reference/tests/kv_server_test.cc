#include "kv/kv_server.h"

#include <gtest/gtest.h>

#include <asio/read.hpp>
#include <asio/write.hpp>
#include <string>

namespace octet::sockets {
namespace {

/// The server has to stop executing a client's pipelined commands once that client resets the
/// connection. With no backpressure left to pause it, the server would otherwise build all
/// remaining replies while other clients wait.
TEST(KvServer, AbandonsThePipelineOfAClientThatResets) {
  asio::io_context io;
  const auto loopback = asio::ip::address_v4::loopback();
  KvServer server(io, {loopback, 0}, {});

  // Sends the commands on a new connection, reads just four bytes of the reply, and disconnects.
  const auto ask = [&](const std::string& commands) {
    asio::ip::tcp::socket client(io);
    client.connect({loopback, server.port()});
    asio::write(client, asio::buffer(commands));
    while (client.available() == 0) io.poll();
    std::string reply(4, '\0');
    asio::read(client, asio::buffer(reply));
    client.close();  // sends a reset if there are unread bytes
    io.poll();
    return reply;
  };

  // The replies add up to 30 MB, so backpressure pauses the pipeline long before its last command.
  std::string pipeline = "SET k " + std::string(12'000, 'v') + "\r\n";
  for (int i = 0; i < 2'500; ++i) pipeline += "GET k\r\n";
  ask(pipeline + "SET last v\r\n");

  EXPECT_EQ(ask("EXISTS last\r\n"), ":0\r\n");

  server.stop();
  io.run();
}

}  // namespace
}  // namespace octet::sockets
