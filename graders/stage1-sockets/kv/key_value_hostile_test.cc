#include <string>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/bytes.h"
#include "graders/stage1-sockets/kv/key_value_client.h"
#include "graders/stage1-sockets/servers.h"

/// Tests of the key-value server with large values, slow readers and hostile input (1b.5, 1b.8,
/// 1a.6).
namespace octet::grading {
namespace {

/// The memory that a server may use in total while a client isn't reading (1a.6, and the tolerances
/// of part 1b).
constexpr std::size_t max_memory_with_backlog = 100 * mebibyte;

/// Checks that the server replies to the command preceding `malformed`, sends an error and closes.
void expect_error_then_close(ServerProcess& server, const std::string& malformed) {
  KeyValueClient client(server, {.name = "client that sends " + escaped(malformed)});
  client.wire().send(encode_command("PING") + malformed);
  client.receive("+PONG\r\n");
  client.receive_error();
  client.wire().expect_close();
}

GRADED_TEST(KeyValue, MalformedBytesEndTheirConnection, 1,
            "input that is not valid RESP gets an error and closes only that connection" +
                cite("1b.5", "1b.8")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient other(server, {.name = "bystander"});
  other.expect("SET k 1", "+OK\r\n");

  for (const char* malformed :
       {"*abc\r\n", "*1x\r\n", "*\r\n", "*1\r\n$abc\r\n", "*1\r\n$-2\r\n", "*1\r\n$\r\n",
        "*2\r\n$3\r\nGETxx", "*1\r\n@4\r\n", "*1\r\n:x\r\n", "*2147483647\r\n", "*1048577\r\n",
        "*99999999999999999999\r\n", "*2\r\n$4\r\nECHO\r\n$8388609\r\n", "*1\r\n$2147483647\r\n",
        "*1\r\n$99999999999999999999\r\n"}) {
    expect_error_then_close(server, malformed);
    other.expect("GET k", "$1\r\n1\r\n");
  }
}

/// Expects an error for input that isn't a command (1b.4), allowing the server to close afterward.
void expect_error(ServerProcess& server, const std::string& bytes) {
  KeyValueClient client(server, {.name = "client that sends " + escaped(bytes)});
  client.wire().send(bytes);
  client.receive_error();
}

/// The server can either ignore an empty command, as Redis does, or reject it.
void expect_error_or_silence(ServerProcess& server, const std::string& bytes) {
  KeyValueClient client(server, {.name = "client that sends " + escaped(bytes)});
  client.wire().send(bytes + encode_command("PING"));
  client.wire().shut_down_sending();
  const std::string replies = client.wire().receive_all();
  if (replies != "+PONG\r\n" && !replies.starts_with("-ERR ")) {
    fail("expected PONG or an error after " + escaped(bytes) + " and PING; the server sent " +
         escaped(replies) + cite("1b.4"));
  }
}

GRADED_TEST(
    KeyValue, NonCommandsAreRejected, 1,
    "a value that is not an array of bulk strings gets an error and affects no other client" +
        cite("1b.4")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient other(server, {.name = "bystander"});
  other.expect("SET k 1", "+OK\r\n");

  for (const char* bytes :
       {"@nonsense\r\n", ":5\r\n", "+PING\r\n", "$4\r\nPING\r\n", "*1\r\n+PING\r\n",
        "*2\r\n$4\r\nECHO\r\n:1\r\n", "*1\r\n$-1\r\n", "*1\r\n:1\r\n", "*1\r\n*0\r\n",
        "*2\r\n$3\r\nGET\r\n$-1\r\n", "*2\r\n$3\r\nGET\r\n*1\r\n$1\r\nk\r\n"}) {
    expect_error(server, bytes);
    other.expect("GET k", "$1\r\n1\r\n");
  }

  for (const char* bytes : {"*0\r\n", "*-1\r\n"}) expect_error_or_silence(server, bytes);
  Wire typist(server);  // inline commands are optional, but must not crash the server
  typist.send("GET \"k\\x\r\n");
  server.settle();
  other.expect("GET k", "$1\r\n1\r\n");
}

GRADED_TEST(KeyValue, LimitsAreConfigurable, 1,
            "the server applies the configured limits to each command" + cite("1b.5")) {
  ServerProcess server(
      sockets::grader::kv_server(
          {.limits = {.max_bulk = 10, .max_items = 2000, .max_line = 100, .max_value = 4096}}),
      {.name = "a server with limits of 10 bytes, 2000 items, 100 bytes in a line and 4096 in a "
               "value"});

  expect_error_then_close(server, "*2\r\n$4\r\nECHO\r\n$11\r\n");
  expect_error_then_close(server, "*2001\r\n");
  const std::string too_large = "*2000\r\n" + repeated("$10\r\n0123456789\r\n", 1500);
  expect_error_then_close(server, too_large);

  KeyValueClient fragmented(server, {.name = "client whose pieces are each within the limits"});
  fragmented.wire().send_in_pieces(too_large.substr(0, 12'000), 500);
  fragmented.receive_error();

  expect_error_then_close(server, "*" + std::string(200, '0'));
  expect_error(server, std::string(200, 'x'));

  KeyValueClient within_limits(server, {.name = "client with many commands within the limits"});
  for (int i = 0; i < 300; ++i) within_limits.expect("ECHO 0123456789", "$10\r\n0123456789\r\n");
}

/// Expects `value` as the next reply, using a single comparison for speed.
void receive_large(KeyValueClient& client, const std::string& value) {
  client.wire().expect(encode_bulk(value), "expected the value unchanged" + cite("1b.1"));
}

/// Expects the reply to `last`, followed by end of stream.
void expect_the_last_reply(KeyValueClient& client, const std::string& last) {
  if (last == encode_command("QUIT")) {
    client.receive("+OK\r\n");
  } else {
    client.receive_error();
  }
  client.wire().expect_close();
}

/// Sends `last` while the kernel's buffers are full and earlier replies are still queued in the
/// server.
void expect_the_last_reply_to_queue(ServerProcess& server, const std::string& last) {
  KeyValueClient slow(server, {.name = "client that reads late", .receive_buffer = 32 * kibibyte});
  const std::string value(100'000, 'v');
  constexpr std::size_t max_echoes = 600;  // 60 MB, more than any kernel will buffer
  std::size_t count = 0;
  do {
    slow.send({"ECHO", value});
    ++count;
    server.settle();
  } while (count < max_echoes && slow.wire().written_by_server() >= count * value.size());

  slow.wire().send(last);
  server.settle();

  for (; count > 0; --count) receive_large(slow, value);
  expect_the_last_reply(slow, last);
}

/// Catches servers that close with unread input, causing a reset that discards the replies a slow
/// client has yet to read (1a.2).
void expect_all_replies_before_the_close(ServerProcess& server, const std::string& last) {
  KeyValueClient slow(server, {.name = "slow client that keeps sending after " + escaped(last),
                               .receive_buffer = 4096});
  const std::string value(200'000, 'v');
  const std::string ignored(mebibyte / 2, 'x');
  slow.wire().send_until_full(encode_command(Words{"ECHO", value}) + last + ignored);
  server.settle();

  receive_large(slow, value);
  expect_the_last_reply(slow, last);

  const std::string few(20'000, 'v');
  sockets::grader::expect_lingering_close(server, encode_command(Words{"ECHO", few}) + last,
                                          encode_bulk(few));
}

GRADED_TEST(KeyValue, RepliesArriveBeforeTheClose, 1,
            "a slow client receives all its replies before the server closes after QUIT or "
            "malformed input" +
                cite("1b.8", "1a.2")) {
  ServerProcess server(sockets::grader::kv_server());
  for (const std::string& last : {std::string("*abc\r\n"), encode_command("QUIT")}) {
    expect_all_replies_before_the_close(server, last);
    expect_the_last_reply_to_queue(server, last);
  }
}

GRADED_TEST(KeyValue, LargeValuesAndSlowReaders, 2,
            "large values arrive intact, and a slow reader does not delay other clients" +
                cite("1b.1", "1a.6")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient client(server);
  const std::string largest(sockets::RespLimits().max_bulk, 'x');
  client.expect({"SET", "largest", largest}, "+OK\r\n");
  client.send("GET largest");
  receive_large(client, largest);

  const std::string value(mebibyte, 'y');
  client.expect({"SET", "k", value}, "+OK\r\n");
  KeyValueClient slow(server,
                      {.name = "client that does not read", .receive_buffer = 32 * kibibyte});
  slow.wire().send(repeated(encode_command("GET k"), 6));
  receive_large(slow, value);

  client.expect("PING", "+PONG\r\n");
  client.send("GET k");
  receive_large(client, value);
  for (int i = 1; i < 6; ++i) receive_large(slow, value);
  slow.expect("PING", "+PONG\r\n");
}

GRADED_TEST(KeyValue, DelayedCommandsSeeTheCurrentTime, 1,
            "commands that wait for a slow reader still run, and see the keys that have expired "
            "since as absent" +
                cite("1b.3", "1b.9")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient client(server);
  const std::string value(mebibyte, 'y');
  client.expect({"SET", "k", value}, "+OK\r\n");

  // 1. Pipeline an INCR of an expiring key behind 16 MiB of replies that we don't read yet.
  constexpr int count = 16;
  client.expect("SET n 4 EX 1", "+OK\r\n");
  KeyValueClient slow(server,
                      {.name = "slow client that half-closes", .receive_buffer = 32 * kibibyte});
  const std::string commands = repeated(encode_command("GET k"), count);
  slow.wire().send(commands + encode_command("INCR n"));
  slow.wire().shut_down_sending();
  server.settle();

  // 2. Find out whether the INCR has already run, which depends on how much the server buffers.
  client.send("GET n");
  const std::string incremented = encode_bulk("5");
  const bool has_run = client.wire().receive(incremented.size()) == incremented;

  // 3. Let the key expire before reading. If the INCR was held back, it must start over from 0.
  server.advance(sockets::grader::almost_a_minute);
  for (int i = 0; i < count; ++i) receive_large(slow, value);
  slow.wire().expect_close_after(has_run ? ":5\r\n" : ":1\r\n");
}

GRADED_TEST(KeyValue, QueuedRepliesAreBounded, 1,
            "a short pipeline that requests huge replies without reading them uses bounded memory" +
                cite("1a.6")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient client(server);
  client.expect({"SET", "largest", std::string(sockets::RespLimits().max_bulk, 'x')}, "+OK\r\n");
  client.expect({"SET", "k", std::string(mebibyte, 'y')}, "+OK\r\n");

  KeyValueClient non_reader(server, {.name = "client that requests 400 MB and does not read",
                                     .receive_buffer = 32 * kibibyte});
  non_reader.wire().send(repeated(encode_command("GET k"), 400));
  server.settle();

  ASSERT_LE(server.memory(), max_memory_with_backlog)
      << "the server uses over 100 MB for 9 MB of values and one client that does not read"
      << cite("1a.6");
  client.expect("PING", "+PONG\r\n");
}

/// The client sends many commands with small replies. To pass, a server has to limit its total
/// queued output, not just the output that one read produces.
GRADED_TEST(KeyValue, Backpressure, 1,
            "the server stops reading from a client that does not read its replies" +
                cite("1a.6")) {
  ServerProcess server(sockets::grader::kv_server());
  KeyValueClient client(server);
  client.expect("PING", "+PONG\r\n");

  KeyValueClient busy(server, {.name = "client that sends 120 MB of commands and does not read",
                               .receive_buffer = 32 * kibibyte});
  const std::string echoes = repeated(encode_command(Words{"ECHO", std::string(16'000, 'e')}), 256);
  for (int i = 0; i < 30 && busy.wire().send_until_full(echoes) == echoes.size(); ++i) continue;

  server.settle();  // lets the server read whatever the kernel still holds
  EXPECT_LE(server.memory(), max_memory_with_backlog)
      << "the server uses over 100 MB; it must stop reading from a client that does not read its "
         "replies"
      << cite("1a.6");
}

}  // namespace
}  // namespace octet::grading
