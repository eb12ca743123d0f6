#include <algorithm>
#include <sstream>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/kv/recorded_commands.h"
#include "graders/stage1-sockets/kv/store_fixture.h"

/// Tests of each command's reply and effect on the keyspace (1b.4, 1b.6, 1b.7).
namespace octet::grading {
namespace {

using namespace std::chrono_literals;
using namespace std::string_literals;

GRADED_TEST(Commands, StringsAreAnyBytes, 1,
            "keys and values can contain any bytes or be empty" + cite("1b.1", "1b.6")) {
  StoreFixture keys;
  keys.expect("PING", RespValue::make_simple("PONG"));
  keys.expect({"PING", drawn("a\r\nb")}, bulk(drawn("a\r\nb")));
  keys.expect({"ECHO", ""}, bulk(""));

  const std::vector<std::string> texts = {"",  "\0"s, "\0a"s, "\r\n",    " ",
                                          "a", "a ",  "A",    "\xff\xfe"};
  for (const std::string& key : texts) keys.expect({"SET", key, "<" + key + ">"}, ok());
  for (const std::string& key : texts) keys.expect({"GET", key}, bulk("<" + key + ">"));
  keys.expect("DBSIZE", integer(static_cast<std::int64_t>(texts.size())));

  keys.expect({"SET", "", ""}, ok());
  keys.expect({"GET", ""}, bulk(""));
  keys.expect({"APPEND", "", "\0\r\n"s}, integer(3));
  keys.expect({"APPEND", "", ""}, integer(3));
  keys.expect({"GET", ""}, bulk("\0\r\n"s));
  keys.expect({"MGET", "\0"s, "", "b"}, list({bulk("<\0>"s), bulk("\0\r\n"s), null()}));
  keys.expect({"DEL", "\0"s, ""}, integer(2));
  keys.expect({"GET", "\0a"s}, bulk("<\0a>"s));
}

GRADED_TEST(Commands, RepliesHaveTheirExactType, 1,
            "each reply has exactly the type that the specification lists" + cite("1b.7")) {
  StoreFixture keys;
  keys.expect("GET a", null());
  keys.expect("MGET a b", list({null(), null()}));

  keys.expect("SET a 5", ok());
  keys.expect("GET a", bulk("5"));
  keys.expect("INCR a", integer(6));
  keys.expect("GET a", bulk("6"));
  keys.expect("DECR a", integer(5));
  keys.expect("INCRBY a 10", integer(15));
  keys.expect("APPEND a xyz", integer(5));
  keys.expect("APPEND new xyz", integer(3));

  keys.expect("SET a 1 NX", null());
  keys.expect("SET b 1 XX", null());
  keys.expect("EXISTS a", integer(1));

  keys.expect("TTL a", integer(-1));
  keys.expect("PTTL a", integer(-1));
  keys.expect("TTL b", integer(-2));
  keys.expect("PTTL b", integer(-2));
  keys.expect("EXPIRE a 10", integer(1));
  keys.expect("PEXPIRE b 10", integer(0));

  keys.expect({"MSET", "c", "1", "d", drawn("2")}, ok());
  keys.expect("MGET c b d", list({bulk("1"), null(), bulk(drawn("2"))}));
  keys.expect("MGET c", list({bulk("1")}));
  keys.expect("DBSIZE", integer(4));
  keys.expect("DEL c", integer(1));

  keys.expect("FLUSHALL", ok());
  keys.expect("DBSIZE", integer(0));

  for (const Words& command :
       {Words("COMMAND"), Words("COMMAND DOCS"), Words("COMMAND DOCS get")}) {
    const RespValue reply = keys.run(command);
    if (reply.kind != RespValue::Kind::array) {
      fail("expected an array with any content; " + shown(command) + " replies " + shown(reply) +
           cite("1b.6", "1b.7"));
    }
  }
}

GRADED_TEST(Commands, CountsAreTrue, 1,
            "DEL, EXISTS and DBSIZE return the right counts" + cite("1b.6")) {
  StoreFixture keys;
  keys.expect({"MSET", "a", "1", "b", drawn("2"), "a", "3"}, ok());
  keys.expect("GET a", bulk("3"));
  keys.expect("DBSIZE", integer(2));
  keys.expect("EXISTS a a b x a", integer(4));
  keys.expect("EXISTS x", integer(0));
  keys.expect("MGET a a x b", list({bulk("3"), bulk("3"), null(), bulk(drawn("2"))}));

  keys.expect("SET a 4", ok());
  keys.expect("DBSIZE", integer(2));

  keys.expect("DEL a x a", integer(1));
  keys.expect("DEL a", integer(0));
  keys.expect("GET a", null());
  keys.expect("DEL b b", integer(1));
  keys.expect("DBSIZE", integer(0));

  keys.expect("MSET a 1 b 2 c 3", ok());
  keys.expect("DEL c b a", integer(3));
  keys.expect("APPEND n 1", integer(1));
  keys.expect("INCR m", integer(1));
  keys.expect("DBSIZE", integer(2));
}

GRADED_TEST(Commands, NamesAndOptionsIgnoreCase, 1,
            "command names and options are case-insensitive, but keys and values are not" +
                cite("1b.6")) {
  StoreFixture keys;
  keys.expect({"set", "k", drawn("v")}, ok());
  keys.expect("Get k", bulk(drawn("v")));
  keys.expect("GeT K", null());

  keys.expect("sEt k w nX", null());
  keys.expect("SET k W xx Ex 100", ok());
  keys.expect("get k", bulk("W"));
  keys.expect("ttl k", integer(100));
  keys.expect("pttl k", integer(100000));
  keys.expect("Set k V pX 2000 Xx", ok());
  keys.expect("tTl k", integer(2));

  keys.expect("expire k 5", integer(1));
  keys.expect("pexpire k 5000", integer(1));

  keys.expect("ping", RespValue::make_simple("PONG"));
  keys.expect("echo EX", bulk("EX"));
  keys.expect("mset NX 1 xx 2", ok());
  keys.expect("mget NX xx nx", list({bulk("1"), bulk("2"), null()}));

  keys.expect("incr n", integer(1));
  keys.expect("decr n", integer(0));
  keys.expect("incrBy n 7", integer(7));
  keys.expect("append n 1", integer(2));

  keys.expect("exists n N", integer(1));
  keys.expect("del n N", integer(1));
  keys.expect("dbsize", integer(3));
  keys.expect("flushall", ok());
  if (const RespValue reply = keys.run("command"); reply.kind != RespValue::Kind::array)
    fail("expected an array" + cite("1b.7") + "; command replies " + shown(reply));
}

GRADED_TEST(Commands, WrongCommandsChangeNothing, 2,
            "an invalid command returns an error and changes nothing" + cite("1b.4")) {
  StoreFixture keys;
  keys.expect({"SET", "k", drawn("7"), "EX", "100"}, ok());

  const std::vector<const char*> wrong = {
      // Unknown names.
      "NONSENSE", "GETT k", "GE k",
      // Invalid times.
      "SET k 1 EX abc", "SET k 1 EX 1.5", "SET k 1 EX 0", "SET k 1 EX -1", "SET k 1 PX 0",
      "SET k 1 PX -10", "SET new 1 EX 0", "SET new 1 NX EX 0", "SET new 1 XX PX 0",
      "SET k 1 NX EX 0", "SET k 1 PX -1 NX", "SET k 1 NX EX abc", "SET k 1 XX EX 0",
      "SET k 1 EX NX", "EXPIRE k abc", "EXPIRE k 1.5", "PEXPIRE k 1s", "EXPIRE new abc",
      "SET k 1 EX 18446744073709551617",
      // Invalid options.
      "SET k 1 EX", "SET k 1 PX", "SET k 1 NX EX", "SET k 1 FOO", "SET k 1 10", "SET k 1 NX XX",
      "SET k 1 XX NX", "SET new 1 NX XX", "SET k 1 EX 1 PX 1", "SET k 1 PX 5 EX 5",
      "EXPIRE k 1 FOO", "FLUSHALL FOO", "SET k 1 FOO 5", "SET k 1 EX 5 FOO", "SET k 1 NX FOO",
      // Too few or too many arguments.
      "ECHO", "ECHO a b", "PING a b", "GET", "GET k k", "SET", "SET k", "DEL", "EXISTS", "INCR",
      "INCR k 1", "DECR", "DECR k 1", "INCRBY", "INCRBY k", "INCRBY k 1 2", "APPEND", "APPEND k",
      "APPEND k a b", "EXPIRE", "EXPIRE k", "PEXPIRE", "PEXPIRE k", "TTL", "TTL k k", "PTTL",
      "PTTL k k", "MGET", "MSET", "MSET k", "MSET k 1 new", "MSET new 1 k", "MSET new 1 k 2 x",
      "DBSIZE k"};

  for (const char* command : wrong) {
    keys.expect_error(command);
    keys.expect("GET k", bulk(drawn("7")));
    keys.expect("TTL k", integer(100));
    keys.expect("DBSIZE", integer(1));
  }

  keys.expect_error(Words{""});
  keys.expect_error(Words({"GET\0"s, "k"}));
  keys.expect_error(Words({"SET", "k", "1", ""}));
}

GRADED_TEST(Commands, SetConditions, 1,
            "SET with NX sets only absent keys, and SET with XX only existing ones" +
                cite("1b.6")) {
  StoreFixture keys;
  keys.expect("SET k a XX", null());
  keys.expect("EXISTS k", integer(0));

  keys.expect("SET k a NX EX 10", ok());
  keys.expect("SET k b NX", null());
  keys.expect("SET k b NX PX 1", null());
  keys.expect("GET k", bulk("a"));
  keys.expect("TTL k", integer(10));

  keys.expect("SET k c XX EX 20", ok());
  keys.expect("TTL k", integer(20));
  keys.expect("SET k d EX 30 XX", ok());
  keys.expect("TTL k", integer(30));
  keys.expect("SET k e XX", ok());
  keys.expect("TTL k", integer(-1));

  keys.expect("SET k f PX 1000", ok());
  keys.advance(1s);
  keys.expect("SET k g XX", null());
  keys.expect("GET k", null());

  keys.expect({"SET", "k", drawn("h"), "NX"}, ok());
  keys.expect("GET k", bulk(drawn("h")));
  keys.expect("TTL k", integer(-1));
  keys.advance(24h);
  keys.expect("GET k", bulk(drawn("h")));

  keys.expect("SET NX XX", ok());
  keys.expect("SET EX NX EX 5", ok());
  keys.expect("TTL EX", integer(5));
  keys.expect("GET NX", bulk("XX"));
}

/// Replays a random command sequence that was recorded against real Redis.
GRADED_TEST(Commands, RandomCommandsAgreeWithRedis, 4,
            "random commands get the same replies as they do from Redis" + cite("1b.6", "1b.7")) {
  StoreFixture keys;
  std::istringstream lines(recorded_commands);
  for (std::string line; std::getline(lines, line);) {
    // A line is either "COMMAND -> reply" or "N ms pass".
    constexpr std::string_view arrow = " -> ";
    const std::size_t end = line.find(arrow);
    if (end == std::string::npos) {
      if (!line.empty()) keys.advance(std::chrono::milliseconds(std::stoi(line)));
      continue;
    }

    Words command(line.substr(0, end).c_str());
    std::ranges::replace(command, "\"\"", "");
    const std::string expected = line.substr(end + arrow.size());
    const RespValue reply = keys.run(command);
    if (expected == "error" ? is_error(reply) : expected == shown(reply)) continue;
    fail("expected " + expected + "; " + shown(command) + " replies " + shown(reply) +
         cite("1b.6", "1b.7"));
  }
}

}  // namespace
}  // namespace octet::grading
