#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/wire.h"
#include "graders/stage1-sockets/echo/connections.h"
#include "graders/stage1-sockets/frames.h"
#include "graders/stage1-sockets/servers.h"
#include "testing/random.h"

/// Tests of how the echo server handles connections that close, stall or compete. See echo_test.cc
/// for the replies themselves.
namespace octet::sockets::grader {
namespace {

using grading::log_step;
using grading::ServerProcess;
using grading::Wire;

GRADED_TEST(Echo, SlowReaders, 2,
            "large replies reach a slow reader intact and in order" + cite("1a.3")) {
  constexpr std::size_t count = 20;  // enough to overflow the kernel's buffers
  ServerProcess server(echo_server());
  expect_served(server, "first client");

  Wire left(server, {.name = "left", .receive_buffer = 32 * kilobyte});
  Wire right(server, {.name = "right", .receive_buffer = 32 * kilobyte});
  const std::string to_left = numbered_frames(count, large_payload);
  const std::string to_right = numbered_frames(count, large_payload + 1);

  const std::size_t sent_left = left.send_until_full(to_left);
  const std::size_t sent_right = right.send_until_full(to_right);
  server.expect_idle();

  expect_echoes(left, to_left, sent_left);
  expect_echoes(right, to_right, sent_right);
  left.expect_silence();
}

/// Catches servers that queue replies in a vector of strings. Short strings store their bytes
/// inline, so growing the vector can move the buffer of a write in flight.
GRADED_TEST(Echo, ShortRepliesStayWhole, 1,
            "thousands of short replies reach a slow reader intact and in order" + cite("1a.3")) {
  ServerProcess server(echo_server());
  expect_served(server, "first client");

  log_step("a slow reader sends frames of 11 bytes");
  Wire slow(server, {.name = "slow reader", .receive_buffer = 4096});
  std::string frames;
  for (int i = 100'000; i < 140'000; ++i) frames += frame("#" + std::to_string(i));

  const std::size_t sent = slow.send_until_full(frames);
  expect_echoes(slow, frames, sent);
}

GRADED_TEST(Echo, HalfClose, 2,
            "after a client half-closes, the server echoes every frame and then closes" +
                cite("1a.4")) {
  ServerProcess server(echo_server());
  expect_served(server, "first client");
  Wire brief(server, {.name = "brief client"});
  const std::string frames = numbered_frames(100, 100);
  brief.send(frames);
  brief.shut_down_sending();
  brief.expect_close_after(frames);

  Wire at_once(server, {.name = "client whose half-close arrives with its frames"});
  server.pause();
  at_once.send(frames);
  at_once.shut_down_sending();
  server.resume();
  at_once.expect_close_after(frames);

  Wire slow(server, {.name = "slow client", .receive_buffer = 4096});
  const std::string sent = send_until_replies_queue(server, slow);
  slow.shut_down_sending();
  server.advance(almost_a_minute);
  slow.expect_close_after(sent);

  Wire silent(server, {.name = "client that says nothing"});
  silent.shut_down_sending();
  silent.expect_close();
  server.expect_idle();
}

GRADED_TEST(Echo, TheCloseTimeoutWaitsForReplies, 1,
            "the timeout for closing a connection starts only after the last reply is written" +
                cite("1a.2")) {
  ServerProcess server(echo_server());
  expect_served(server, "first client");

  Wire slow(server, {.name = "slow client with an oversized frame", .receive_buffer = 4096});
  const std::string before = send_until_replies_queue(server, slow);
  slow.send(header(default_max_payload + 1));
  server.advance(almost_a_minute);
  slow.expect_close_after(before);
  server.expect_idle();
}

GRADED_TEST(Echo, IncompleteFrameAtTheEnd, 1,
            "an incomplete frame at the end of the stream gets no reply and leaks no memory" +
                cite("1a.5")) {
  ServerProcess server(echo_server());
  expect_served(server, "first client");
  server.settle();
  const std::size_t at_start = server.open_descriptors();

  const std::vector<std::string> tails{header(10) + "four", header(10), header(10).substr(0, 2),
                                       header(1),
                                       header(large_payload) + std::string(large_payload - 1, 'x')};
  for (const std::string& tail : tails) {
    Wire alone(server, {.name = "client with a partial frame"});
    alone.send(tail);
    alone.shut_down_sending();
    alone.expect_close();

    Wire after(server, {.name = "client with one whole and one partial frame"});
    after.send(frame("complete") + tail);
    after.shut_down_sending();
    after.expect_close_after(frame("complete"));

    Wire gone(server, {.name = "client that closes at once"});
    gone.send(frame("complete") + tail);
    gone.close();
  }
  expect_descriptors(server, at_start);

  for (int i = 0; i < 100; ++i) {
    Wire wire(server, {.name = "client that half-closes inside a large frame"});
    wire.send(header(large_payload) + std::string(large_payload - 1, 'x'));
    wire.shut_down_sending();
    wire.expect_close();
  }
  expect_descriptors(server, at_start);
  EXPECT_LT(server.memory(), memory_limit)
      << "the server must free the incomplete frames of the 100 clients that have disconnected"
      << cite("1a.5");
  expect_served(server, "last client");
}

/// A server with four clients, each of which has stalled in a different way.
struct StalledClients {
  StalledClients() {
    stalled.send(header(10) + "four");
    stalled.expect_silence();
    sent = non_reader.send_until_full(frames);
    ended.shut_down_sending();
    server.expect_idle();
  }

  ServerProcess server{echo_server()};
  Wire stalled{server, {.name = "client that stalls in a frame"}};
  Wire silent{server, {.name = "client that says nothing"}};
  Wire non_reader{server, {.name = "client that does not read", .receive_buffer = 32 * kilobyte}};
  Wire ended{server, {.name = "client that only half-closes"}};
  std::string frames = numbered_frames(60, large_payload);
  std::size_t sent = 0;  // the bytes of `frames` that `non_reader` has sent
};

GRADED_TEST(Echo, OthersDoNotWait, 1,
            "a stalled or slow client does not delay other clients" + cite("1a.6")) {
  StalledClients clients;
  std::vector<Wire> many_clients;
  for (int i = 0; i < 100; ++i) many_clients.emplace_back(clients.server);
  for (Wire& wire : many_clients) wire.send(frame("quick"));
  for (Wire& wire : many_clients) wire.expect(frame("quick"));
}

GRADED_TEST(Echo, PausesEndNoConnection, 1,
            "a client can pause for up to a minute at a time without being disconnected" +
                cite("1a.6")) {
  StalledClients clients;
  auto& [server, stalled, silent, non_reader, ended, frames, sent] = clients;

  log_step("59 seconds pass; a server may close an idle connection after a minute");
  server.advance(almost_a_minute);
  stalled.send("and six");
  stalled.expect(header(10) + "fourand si");
  expect_echo(silent, "at last");
  expect_echoes(non_reader, frames, sent);

  log_step("the idle timeout must restart after each pause");
  const std::size_t sent_again = non_reader.send_until_full(frames);
  server.advance(almost_a_minute);
  expect_echo(silent, "once more");
  expect_echoes(non_reader, frames, sent_again);
  expect_pauses_to_be_allowed(server, frame("in pieces"), frame("in pieces"));
}

/// Sends one frame in pieces with a pause before each, so that only the server's reads progress.
void trickle_in(ServerProcess& server, Wire& wire, Random& random) {
  const std::string bytes = frame(std::string(100, 'x'));
  std::string_view rest = bytes;
  for (std::uint64_t pauses = 2 + random.below(3); pauses > 0; --pauses) {
    const std::size_t size = pauses == 1 ? rest.size() : 1 + random.below(20);
    server.advance(almost_a_minute);
    wire.send(rest.substr(0, size));
    rest.remove_prefix(size);
  }
  wire.expect(bytes);
}

/// Reads a backlog of replies after a pause, so that only the server's writes progress.
void read_late(ServerProcess& server, Wire& wire) {
  server.advance(almost_a_minute);
  const std::string sent = send_until_replies_queue(server, wire);

  server.advance(almost_a_minute);
  expect_echoes(wire, sent, sent.size());
}

GRADED_TEST(Echo, RandomPauses, 1,
            "a client stays connected as long as it either sends or reads once a minute" +
                cite("1a.6")) {
  enum class Step { trickle_in, read_late };
  Random random(grading::seed(), "pauses");
  std::vector steps = {Step::trickle_in, Step::trickle_in, Step::read_late, Step::read_late};
  grading::shuffle(steps, random);

  ServerProcess server(echo_server());
  Wire wire(server, {.receive_buffer = 4096});
  for (const Step step : steps) {
    if (step == Step::trickle_in) {
      trickle_in(server, wire, random);
    } else {
      read_late(server, wire);
    }
  }

  server.advance(almost_a_minute);
  expect_echo(wire, "still there");
}

GRADED_TEST(Echo, SpuriousWakeups, 1,
            "a socket that is reported readable but has no data neither blocks the server nor ends "
            "the connection" +
                cite("1a.6")) {
  StalledClients clients;
  auto& [server, stalled, silent, non_reader, ended, frames, sent] = clients;

  // Spurious wakeups affect only sockets on which the server has had to wait for a write.
  expect_echoes(non_reader, frames, sent);
  server.cause_spurious_wakeups();
  for (Wire* const wire : {&non_reader, &silent, &non_reader}) {
    expect_echo(*wire, "still there");
    server.settle();
  }
  expect_served(server, "newcomer");
}

void expect_reading_to_stop(std::size_t payload) {
  constexpr std::size_t offered = 64 * megabyte;
  ServerProcess server(echo_server());
  expect_served(server, "first client");

  Wire non_reader(server, {.name = "client that never reads", .receive_buffer = 32 * kilobyte});
  const std::string frames = numbered_frames(offered / payload, payload);
  const std::size_t sent = non_reader.send_until_full(frames);
  ASSERT_LE(server.memory(), memory_limit)
      << "the server uses over 16 MB while one client does not read" << cite("1a.6");
  server.expect_idle();

  log_step("the client begins to read");
  const std::size_t frame_size = payload + 4;
  const std::size_t rest = (frame_size - sent % frame_size) % frame_size;
  expect_echoes(non_reader, std::string_view(frames).substr(0, sent + rest), sent);
  non_reader.expect_silence();
}

GRADED_TEST(Echo, Backpressure, 2,
            "the server stops reading from a client that does not read its replies" +
                cite("1a.6")) {
  expect_reading_to_stop(16 * kilobyte);
  expect_reading_to_stop(megabyte);  // catches servers that count queued replies, not bytes
}

}  // namespace
}  // namespace octet::sockets::grader
