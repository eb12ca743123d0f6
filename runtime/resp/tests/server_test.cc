#include "runtime/resp/server.h"

#include <gtest/gtest.h>

#include <list>
#include <thread>

#include "runtime/resp/redis_client.h"
#include "runtime/resp/replies.h"

namespace octet::resp {
namespace {

/// Echoes each command name followed by a per-connection count, except that "nil" returns nil.
class CountingServer {
 public:
  CountingServer()
      : port_(free_port(io_)),
        server_(io_, {asio::ip::address_v4::loopback(), port_},
                [] {
                  return
                      [count = 0](const Request& request) mutable -> asio::awaitable<std::string> {
                        if (request[0] == "nil") co_return nil();
                        co_return bulk(request[0] + std::to_string(++count));
                      };
                }),
        thread_([this] { io_.run(); }) {}
  ~CountingServer() {
    io_.stop();
    thread_.join();
  }

  std::uint16_t port() const { return port_; }

 private:
  static std::uint16_t free_port(asio::io_context& io) {
    return asio::ip::tcp::acceptor(io, {asio::ip::address_v4::loopback(), 0})
        .local_endpoint()
        .port();
  }

  asio::io_context io_{1};
  std::uint16_t port_;
  Server server_;
  std::thread thread_;
};

TEST(RespServer, EachConnectionHasASession) {
  const CountingServer store;
  RedisClient one(store.port());
  RedisClient other(store.port());
  EXPECT_EQ(one.ask("a"), "a1");
  EXPECT_EQ(one.ask("a"), "a2");
  EXPECT_EQ(other.ask("b"), "b1");
}

TEST(RespServer, SilentConnectionsKeepNoClientOut) {
  const CountingServer store;
  RedisClient known(store.port());
  EXPECT_EQ(known.ask("a"), "a1");

  std::list<RedisClient> strangers;
  while (strangers.size() < Server::max_connections) strangers.emplace_back(store.port());

  EXPECT_EQ(RedisClient(store.port()).ask("b"), "b1");
  EXPECT_EQ(known.ask("a"), "a2");
}

TEST(RespServer, AProtocolErrorClosesOnlyThatConnection) {
  const CountingServer store;
  RedisClient client(store.port());
  EXPECT_EQ(client.ask("x"), "x1");
  EXPECT_EQ(answer_to(store.port(), "POST / HTTP/1.1\r\n\r\n"),
            "-ERR Protocol error: invalid request\r\n");
  EXPECT_TRUE(
      answer_to(store.port(), "*0\r\n*1\r\n$1\r\ny\r\n*9999\r\n").starts_with("$2\r\ny1\r\n-ERR "));
  EXPECT_EQ(client.ask("x"), "x2");
}

TEST(RespServer, AClientThatKeepsSendingLearnsTheLimit) {
  const CountingServer store;
  EXPECT_EQ(answer_to(store.port(), "*1\r\n$5000000\r\n" + std::string(5'000'000, 'x') + "\r\n"),
            "-ERR Protocol error: the request exceeds the limit of 4194304 bytes\r\n");
}

/// Sends `lines` followed by QUIT, and returns all of the server's replies.
std::string connection(const CountingServer& store, const std::string& lines) {
  return answer_to(store.port(), lines + "QUIT\r\nx\r\n");
}

TEST(RespServer, HandlesBuiltinCommands) {
  const CountingServer store;
  EXPECT_EQ(connection(store, "PING\r\nping you\r\necho \"a b\"\r\n"),
            "+PONG\r\n$3\r\nyou\r\n$3\r\na b\r\n+OK\r\n");
  EXPECT_EQ(connection(store, "COMMAND DOCS\r\nCONFIG GET save\r\nSELECT 0\r\n"),
            "*0\r\n*2\r\n$4\r\nsave\r\n$0\r\n\r\n+OK\r\n+OK\r\n");
  for (const std::string line :
       {"PING a b", "ECHO", "SELECT 1", "CLIENT KILL", "CONFIG SET a b", "HELLO 4"}) {
    const std::string reply = connection(store, line + "\r\n");
    EXPECT_TRUE(reply.starts_with("-") && reply.ends_with("\r\n+OK\r\n")) << line << reply;
  }
}

/// Mimics the handshakes of the Node.js clients ioredis and redis.
TEST(RespServer, GreetsClientLibraries) {
  const CountingServer store;
  const std::string about = "$6\r\nserver\r\n$5\r\noctet\r\n$7\r\nversion\r\n$5\r\n7.0.0\r\n";
  EXPECT_EQ(connection(store, "HELLO\r\nnil\r\n"),
            "*6\r\n" + about + "$5\r\nproto\r\n:2\r\n$-1\r\n+OK\r\n");
  EXPECT_EQ(connection(store, "HELLO 3\r\nCLIENT SETINFO LIB-VER 6\r\nnil\r\nhello 2\r\nnil\r\n"),
            "%3\r\n" + about + "$5\r\nproto\r\n:3\r\n+OK\r\n_\r\n*6\r\n" + about +
                "$5\r\nproto\r\n:2\r\n$-1\r\n+OK\r\n");
  EXPECT_EQ(connection(store, "INFO\r\n"),
            "$32\r\nredis_version:7.0.0\r\nloading:0\r\n\r\n+OK\r\n");
}

TEST(RespServer, KeepsItsProtocolAfterARejectedHello) {
  const CountingServer store;
  EXPECT_TRUE(connection(store, "HELLO 3\r\nHELLO 4\r\nnil\r\n")
                  .ends_with("-NOPROTO unsupported protocol version\r\n_\r\n+OK\r\n"));
}

}  // namespace
}  // namespace octet::resp
