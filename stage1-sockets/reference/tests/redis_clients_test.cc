// Tests the reference key-value server using real clients such as redis-cli and redis-benchmark.
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <sys/wait.h>

#include <array>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/post.hpp>
#include <cstdio>
#include <string>
#include <thread>

#include "kv/kv_server.h"
#include "runtime/resp/redis_client.h"

namespace octet::sockets::demo {
namespace {

/// Runs a fresh server on an ephemeral port in a background thread.
class RunningServer {
 public:
  RunningServer() : thread_([this] { io_.run(); }) {}
  ~RunningServer() {
    asio::post(io_, [this] { server_.stop(); });
    thread_.join();
  }
  std::uint16_t port() const { return server_.port(); }

 private:
  asio::io_context io_;
  KvServer server_{io_, {asio::ip::address_v4::loopback(), 0}, {}};
  std::thread thread_;
};

struct Outcome {
  int status = 0;
  std::string output;  // stdout and stderr
};

Outcome run(const std::string& line) {
  std::FILE* pipe = popen(fmt::format("{{ {}; }} 2>&1", line).c_str(), "r");
  if (!pipe) return {-1, "popen failed"};
  Outcome outcome;
  std::array<char, 4096> bytes;
  while (const std::size_t count = std::fread(bytes.data(), 1, bytes.size(), pipe)) {
    outcome.output.append(bytes.data(), count);
  }
  outcome.status = WEXITSTATUS(pclose(pipe));
  return outcome;
}

std::string redis_cli(const RunningServer& server, const std::string& command) {
  const Outcome outcome =
      run(fmt::format("timeout 60 redis-cli --no-raw -p {} {}", server.port(), command));
  EXPECT_EQ(outcome.status, 0) << "redis-cli " << command << " failed:\n" << outcome.output;
  return outcome.output;
}

TEST(RedisCli, PrintsEveryKindOfReply) {
  const RunningServer server;
  EXPECT_EQ(redis_cli(server, "PING"), "PONG\n");
  EXPECT_EQ(redis_cli(server, "SET greeting 'hello world' EX 100"), "OK\n");
  EXPECT_EQ(redis_cli(server, "GET greeting"), "\"hello world\"\n");
  EXPECT_EQ(redis_cli(server, "GET nothing"), "(nil)\n");
  EXPECT_EQ(redis_cli(server, "INCRBY count -7"), "(integer) -7\n");
  EXPECT_EQ(redis_cli(server, "DECRBY other 3"), "(integer) -3\n");
  EXPECT_TRUE(redis_cli(server, "DECRBY other -9223372036854775808").starts_with("(error) ERR"));
  EXPECT_EQ(redis_cli(server, "DEL other"), "(integer) 1\n");
  EXPECT_EQ(redis_cli(server, "MGET count nothing"), "1) \"-7\"\n2) (nil)\n");
  EXPECT_EQ(redis_cli(server, "INCR greeting"),
            "(error) ERR value is not an integer or out of range\n");
  EXPECT_EQ(redis_cli(server, "FLUSHALL"), "OK\n");
  EXPECT_EQ(redis_cli(server, "DBSIZE"), "(integer) 0\n");
}

TEST(RedisCli, KeepsItsConnectionAfterAnError) {
  const RunningServer server;
  const Outcome outcome = run(fmt::format(
      "printf 'NoSuch\\nget\\nMset a\\nECHO on\\n' | timeout 60 redis-cli -p {}", server.port()));
  EXPECT_EQ(outcome.output,
            "ERR unknown command 'NoSuch'\n\n"
            "ERR wrong number of arguments for 'get' command\n\n"
            "ERR wrong number of arguments for 'Mset' command\n\n"
            "on\n");
}

TEST(TypedCommands, KeepQuotedWordsTogether) {
  const RunningServer server;
  EXPECT_EQ(resp::answer_to(server.port(),
                            "SET k \"hello \\x41\"\r\nGET k\r\n\r\nflushall async\r\nQUIT\r\n"),
            "+OK\r\n$7\r\nhello A\r\n+OK\r\n+OK\r\n");
  EXPECT_TRUE(resp::answer_to(server.port(), "GET \"k\r\n").starts_with("-ERR Protocol error"));
}

/// Replays the handshake used by the Node.js libraries ioredis and redis.
TEST(ClientLibraries, AreGreeted) {
  const RunningServer server;
  EXPECT_EQ(resp::answer_to(server.port(),
                            "HELLO 3\r\nCLIENT SETINFO LIB-VER 6\r\nINFO\r\nSELECT 0\r\nQUIT\r\n"),
            "*6\r\n$6\r\nserver\r\n$5\r\noctet\r\n$7\r\nversion\r\n$5\r\n7.0.0\r\n$5\r\nproto\r\n:2"
            "\r\n+OK\r\n$32\r\nredis_version:7.0.0\r\nloading:0\r\n\r\n+OK\r\n+OK\r\n");
}

TEST(RedisCli, LoadsManyKeysThroughItsPipe) {
  const RunningServer server;
  const Outcome outcome = run(
      fmt::format("seq 20000 | awk '{{printf \"*3\\r\\n$3\\r\\nSET\\r\\n$%d\\r\\n%s\\r\\n$1\\r\\nv"
                  "\\r\\n\", length($1), $1}}' | timeout 60 redis-cli -p {} --pipe",
                  server.port()));
  EXPECT_NE(outcome.output.find("errors: 0, replies: 20000"), std::string::npos) << outcome.output;
  EXPECT_EQ(redis_cli(server, "DBSIZE"), "(integer) 20000\n");
}

TEST(RedisBenchmark, GetsAReplyToEveryCommand) {
  const RunningServer server;
  for (const int pipeline : {1, 16}) {
    const Outcome outcome =
        run(fmt::format("timeout 60 redis-benchmark -p {} --csv -n 2000 -c 20 -P {} -d 64 -r 100"
                        " -t ping_inline,ping_mbulk,set,get,incr,mset",
                        server.port(), pipeline));
    EXPECT_EQ(outcome.status, 0);
    for (const char* test : {"PING_INLINE", "PING_MBULK", "SET", "GET", "INCR", "MSET"}) {
      EXPECT_NE(outcome.output.find(fmt::format("\"{}", test)), std::string::npos)
          << "no result for " << test << " with " << pipeline << " at a time:\n"
          << outcome.output;
    }
    EXPECT_EQ(outcome.output.find("Error"), std::string::npos) << outcome.output;
  }
}

}  // namespace
}  // namespace octet::sockets::demo
