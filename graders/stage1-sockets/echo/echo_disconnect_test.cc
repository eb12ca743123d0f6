#include "graders/harness/graded_test.h"
#include "graders/harness/net/wire.h"
#include "graders/stage1-sockets/echo/connections.h"
#include "graders/stage1-sockets/frames.h"
#include "graders/stage1-sockets/servers.h"

/// Tests that the echo server releases a connection when the client resets it or the server stops.
namespace octet::sockets::grader {
namespace {

using grading::ServerProcess;
using grading::Wire;

/// Resets a connection while the server is known to be waiting in a write. An odd number of bytes
/// is left unread, so a server that carries on after the failed write will end with a short read,
/// whatever its buffer's size. Asio then waits for more bytes, and no event will ever come.
void reset_during_a_write(ServerProcess& server) {
  Wire wire(server, {.name = "client that resets during a write", .receive_buffer = 4096});
  send_until_replies_queue(server, wire);
  wire.send(header(10));
  server.settle();

  if (wire.unread_by_server() % 2 == 0) wire.send("x");
  server.settle();
  wire.reset();
}

GRADED_TEST(Echo, Resets, 1,
            "a reset at any moment ends only that connection" + cite("1a.7", "1a.8")) {
  ServerProcess server(echo_server());
  Wire bystander(server, {.name = "bystander"});
  expect_echo(bystander, "here");
  const std::size_t at_start = server.open_descriptors();

  for (int round = 0; round < 5; ++round) {
    Wire half(server, {.name = "client that resets in a frame"});
    half.send_cut(header(10) + "four", {6});
    half.reset();

    Wire full(server, {.name = "client that resets with replies in flight",
                       .receive_buffer = 32 * kilobyte});
    full.send_until_full(numbered_frames(20, large_payload));
    full.reset();

    server.pause();
    Wire early(server, {.name = "client that resets before it is accepted"});
    early.send(frame("never read"));
    early.reset();
    Wire closing(server, {.name = "client that closes before it is accepted"});
    closing.close();
    server.resume();
    expect_served(server, "newcomer");
  }

  reset_during_a_write(server);
  expect_echo(bystander, "still here");
  expect_descriptors(server, at_start);
  server.expect_idle();
}

GRADED_TEST(Echo, EndedConnectionsAreFreed, 1,
            "the server keeps no memory for connections that have ended" + cite("1a.7")) {
  ServerProcess server(echo_server());
  expect_served(server, "first client");
  expect_no_connection_leak(echo_server(), frame("hello"), frame("hello"));
}

GRADED_TEST(Echo, StopWithOperationsPending, 1,
            "stop() cancels every pending operation, so the event loop runs out of work" +
                cite("1a.7")) {
  {
    ServerProcess fresh(echo_server(), {.name = "a server without clients"});
    fresh.stop();
  }

  {
    ServerProcess full(echo_server(), {.name = "a server that waits for a descriptor"});
    full.settle();
    full.limit_descriptors(0);
    Wire outside(full, {.name = "client that was not accepted"});
    full.settle();
    full.stop();
  }

  ServerProcess server(echo_server());
  Wire silent(server, {.name = "client that says nothing"});
  Wire stalled(server, {.name = "client that stalls in a frame"});
  stalled.send_cut(header(10) + "four", {6});
  Wire non_reader(server, {.name = "client that never reads", .receive_buffer = 32 * kilobyte});
  non_reader.send_until_full(numbered_frames(40, large_payload));
  Wire ended(server,
             {.name = "client that half-closes and never reads", .receive_buffer = 32 * kilobyte});
  ended.send_until_full(numbered_frames(40, large_payload));
  ended.shut_down_sending();
  Wire gone(server, {.name = "client that resets"});
  gone.reset();
  Wire hostile(server, {.name = "client that sends an oversized length and never closes"});
  hostile.send(header(default_max_payload + 1));
  hostile.expect_close();

  server.settle();
  server.stop();
}

}  // namespace
}  // namespace octet::sockets::grader
