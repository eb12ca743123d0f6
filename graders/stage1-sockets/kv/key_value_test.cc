// Tests for part 1b, a small Redis. Start with resp_test.cc for the protocol and commands_test.cc
// for the commands, neither of which uses sockets. Other files cover limits, expiry, counters and
// hostile clients.

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/kv/key_value_client.h"
#include "graders/stage1-sockets/servers.h"

/// Tests of the server over real sockets, covering replies, pipelining and connection shutdown
/// (1b.1, 1b.3, 1b.4, 1b.6).
namespace octet::grading {
namespace {

using namespace std::chrono_literals;
using namespace std::string_literals;

std::string pipeline(const std::vector<Words>& commands) {
  std::string bytes;
  for (const Words& command : commands) bytes += encode_command(command);
  return bytes;
}

/// Commands with every kind of reply, and with contents that look like RESP.
struct Conversation {
  std::vector<Words> commands = {"PING",
                                 {"SET", "k", "a\r\n$3\r\nb"},
                                 "GET k",
                                 {"SET", "", ""},
                                 {"GET", ""},
                                 "GET absent",
                                 {"ECHO", "*1\r\n$4\r\nPING\r\n"},
                                 "INCR n",
                                 "DECR m",
                                 {"MGET", "n", "absent", "k", ""},
                                 "DBSIZE"};
  std::string replies =
      "+PONG\r\n"
      "+OK\r\n"
      "$8\r\na\r\n$3\r\nb\r\n"
      "+OK\r\n"
      "$0\r\n\r\n"
      "$-1\r\n"
      "$14\r\n*1\r\n$4\r\nPING\r\n\r\n"
      ":1\r\n"
      ":-1\r\n"
      "*4\r\n$1\r\n1\r\n$-1\r\n$8\r\na\r\n$3\r\nb\r\n$0\r\n\r\n"
      ":4\r\n";
};

/// The positions between each CR and its LF.
std::vector<std::size_t> inside_line_ends(const std::string& bytes) {
  std::vector<std::size_t> positions;
  for (std::size_t i = 1; i < bytes.size(); ++i) {
    if (bytes[i - 1] == '\r' && bytes[i] == '\n') positions.push_back(i);
  }
  return positions;
}

GRADED_TEST(
    KeyValue, AWrongCommandHarmsNoOther, 1,
    "each command in a pipeline gets one reply, which is an error if the command is invalid" +
        cite("1b.3", "1b.4")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient client(server);
  client.wire().send(pipeline({"PING", "NONSENSE a b", "ECHO one", "GET", "SET k 1 FOO", "INCR k",
                               "MSET a", Words{""}, "ECHO two", "GETT k", "GET k"}));

  client.receive("+PONG\r\n");
  client.receive_error();
  client.receive("$3\r\none\r\n");
  client.receive_error();
  client.receive_error();
  client.receive(":1\r\n");
  client.receive_error();
  client.receive_error();
  client.receive("$3\r\ntwo\r\n");
  client.receive_error();
  client.receive("$1\r\n1\r\n");
  client.wire().expect_silence();
}

GRADED_TEST(KeyValue, ErrorsCannotForgeReplies, 1,
            "an error is a single line, even if the command or an argument contains line breaks" +
                cite("1b.4")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient client(server);
  const std::string forged = "NO\r\n+OK\r\n$1\r\nx\r\n";
  for (const Words& command :
       {Words{forged}, Words{"NO\r+OK"}, Words{"NO\n+OK"}, Words{"NO", forged},
        Words{std::string(300'000, 'x')}, Words{"SET", "k", "v", forged},
        Words{"SET", "k", "v", "EX", forged}, Words{"INCRBY", "k", forged}}) {
    client.wire().send(encode_command(command) + encode_command("PING"));
    client.receive_error();
    client.receive("+PONG\r\n");
  }
  client.wire().expect_silence();
}

GRADED_TEST(KeyValue, InlineCommandsGetAReply, 1,
            "a line that starts with a letter is either executed or rejected, but never ignored" +
                cite("1b.4")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient client(server);
  client.expect("PING", "+PONG\r\n");

  Wire inline_client(server, {.name = "client that types its commands"});
  inline_client.send("PING\r\n");
  const std::string reply = inline_client.receive_until("\r\n");
  if (reply.starts_with("-ERR ")) return;
  if (reply != "+PONG\r\n")
    fail("expected PONG or an error; the server sent " + escaped(reply) + cite("1b.4"));

  inline_client.send_cut("ECHO hello\r\n", {7});
  inline_client.expect("$5\r\nhello\r\n");
}

GRADED_TEST(KeyValue, ACutAnywhereChangesNothing, 4,
            "the replies are the same no matter how TCP splits the commands" + cite("1b.3")) {
  const Conversation conversation;
  const std::string bytes = pipeline(conversation.commands);
  {
    ServerProcess server(sockets::grader::kv_server());
    Wire wire(server);
    wire.send_cut(bytes, inside_line_ends(bytes));
    wire.expect(conversation.replies);
  }

  ServerProcess server(sockets::grader::kv_server());
  Wire wire(server);
  wire.send_in_pieces(bytes, 1);
  wire.expect(conversation.replies);
  wire.expect_silence();
}

GRADED_TEST(KeyValue, TenThousandCommandsInOneWrite, 2,
            "the server replies to all of a long pipeline, even after the client half-closes" +
                cite("1b.3")) {
  ServerProcess server(sockets::grader::kv_server());
  Wire wire(server);
  std::string replies;
  std::string commands;
  for (int i = 1; i <= 10'000; ++i) {
    commands += encode_command("INCR n");
    replies += ":" + std::to_string(i) + "\r\n";
  }

  wire.send(commands + "*2\r\n$3\r\nGET\r\n$1");
  wire.shut_down_sending();
  wire.expect_close_after(replies);
}

GRADED_TEST(KeyValue, APartialCommandDelaysNobody, 1,
            "a partial command delays no other command, and can be completed later" +
                cite("1b.3", "1a.6")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient half(server, {.name = "client with half a command"});
  KeyValueClient other(server, {.name = "other client"});

  half.wire().send(pipeline({"PING", "SET k 1"}) + "*2\r\n$3\r\nGET\r\n$1\r");
  half.receive("+PONG\r\n");
  half.receive("+OK\r\n");
  half.wire().expect_silence();

  other.expect("GET k", "$1\r\n1\r\n");
  other.expect("SET k 2", "+OK\r\n");
  half.wire().send("\nk\r\n");
  half.receive("$1\r\n2\r\n");

  sockets::grader::expect_pauses_to_be_allowed(server, encode_command("PING"), "+PONG\r\n");
}

GRADED_TEST(KeyValue, ALengthAloneTakesNoMemory, 1,
            "the server allocates no memory for data that a client has only announced" +
                cite("1b.5")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient half(server, {.name = "client with half a command"});
  KeyValueClient other(server, {.name = "other client"});

  half.expect("SET k 2", "+OK\r\n");
  constexpr std::size_t announced_bytes = 8'000'000;
  half.wire().send("*2\r\n$4\r\nECHO\r\n$8000000\r\nab");
  other.expect("GET k", "$1\r\n2\r\n");
  EXPECT_LT(server.largest_allocation(), announced_bytes)
      << "two of 8000000 bytes have come, and the server requested memory for all of them"
      << cite("1b.5");

  Wire huge_array(server, {.name = "client that announces a million words"});
  huge_array.send("*1000000\r\n$3\r\nDEL\r\n");
  huge_array.expect_silence();
  EXPECT_LT(server.largest_allocation(), announced_bytes)
      << "the server allocated memory for a million announced array items, but only one has arrived"
      << cite("1b.5");

  half.wire().reset();
  other.expect("GET k", "$1\r\n2\r\n");
}

GRADED_TEST(KeyValue, ConcurrentIncrements, 1,
            "commands are atomic, so concurrent increments are never lost" + cite("1b.6")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient first(server, {.name = "first"});
  KeyValueClient second(server, {.name = "second"});
  const std::string increments = repeated(encode_command("INCR n"), 1000);

  server.pause();
  first.wire().send(increments);
  second.wire().send(increments);
  server.resume();

  std::vector<std::string> replies;
  for (int i = 0; i < 1000; ++i) {
    replies.push_back(first.wire().receive_until("\r\n"));
    replies.push_back(second.wire().receive_until("\r\n"));
  }

  first.expect("GET n", "$4\r\n2000\r\n");
  std::ranges::sort(replies);
  EXPECT_EQ(std::unique(replies.begin(), replies.end()), replies.end())
      << "expected 2000 different results; two increments got the same one" << cite("1b.6");
}

GRADED_TEST(KeyValue, ExpiryNeedsNoTimer, 1,
            "a key is gone at its expiry time, and stop() cancels every timer" +
                cite("1b.9", "1a.7")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient client(server);

  client.expect("SET a 1 EX 1", "+OK\r\n");
  client.expect("SET b 2 PX 2500", "+OK\r\n");
  client.expect("SET c 3 EX 1", "+OK\r\n");
  client.expect("SET c 3", "+OK\r\n");

  server.advance(999ms);
  client.expect("MGET a b c", "*3\r\n$1\r\n1\r\n$1\r\n2\r\n$1\r\n3\r\n");
  server.advance(1ms);
  client.expect("MGET a b c", "*3\r\n$-1\r\n$1\r\n2\r\n$1\r\n3\r\n");
  client.expect("DBSIZE", ":2\r\n");
  client.expect("PTTL b", ":1500\r\n");

  server.advance(24h);  // long enough that the server might close the idle connection
  KeyValueClient later(server, {.name = "later client"});
  later.expect("EXISTS a b c", ":1\r\n");
  later.expect("GET c", "$1\r\n3\r\n");
  later.expect("SET d 4 EX 100", "+OK\r\n");
  server.stop();
}

GRADED_TEST(KeyValue, QuitIsAnsweredThenCloses, 1,
            "the server replies to QUIT with OK and closes only that connection" + cite("1b.6")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient other(server, {.name = "other client"});
  other.expect("SET k 1", "+OK\r\n");

  KeyValueClient client(server);
  client.wire().send(pipeline({"GET k", "quit"}));
  client.wire().expect_close_after("$1\r\n1\r\n+OK\r\n");

  KeyValueClient closing(server, {.name = "client that keeps sending after QUIT"});
  closing.wire().send(pipeline({"PING", "QUIT", "SET k 2"}) + "*abc\r\n");
  closing.wire().expect_close_after("+PONG\r\n+OK\r\n");
  other.expect("GET k", "$1\r\n1\r\n");

  log_step("QUIT as a key or a value must not close the connection");
  other.expect("SET QUIT QUIT", "+OK\r\n");
  other.expect("ECHO QUIT", "$4\r\nQUIT\r\n");
  other.send("QUITE");
  other.receive_error();
  other.expect("PING", "+PONG\r\n");
}

GRADED_TEST(KeyValue, EndedConnectionsAreFreed, 1,
            "the server keeps no memory for connections that have ended" + cite("1a.7")) {
  sockets::grader::expect_no_connection_leak(sockets::grader::kv_server(), encode_command("PING"),
                                             "+PONG\r\n");
}

}  // namespace
}  // namespace octet::grading
