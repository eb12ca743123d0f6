// Tests for part 1a, message framing over TCP. Start with framing_test.cc, which tests the codec
// without a network. This file then sends frames to the echo server, and echo_connections_test.cc
// and echo_disconnect_test.cc add clients that stall or disconnect.

#include <algorithm>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/wire.h"
#include "graders/stage1-sockets/frames.h"
#include "graders/stage1-sockets/servers.h"
#include "testing/random.h"

namespace octet::sockets::grader {
namespace {

using grading::log_step;
using grading::Random;
using grading::ServerProcess;
using grading::Wire;
using namespace std::chrono_literals;

// The server's total memory and its largest allocation must stay below these limits, whatever its
// clients send (1a.2).
constexpr std::size_t max_peak_memory = 32 * megabyte;
constexpr std::size_t max_single_allocation = 16 * megabyte;

GRADED_TEST(Echo, EveryFrameComesBack, 2,
            "the server returns every frame unchanged and in order, even empty ones" +
                cite("1a.1", "1a.3")) {
  ServerProcess server(echo_server());
  Wire wire(server);
  expect_echo(wire, "hello");
  expect_served(server, "client with half a frame");

  std::string every_byte;
  for (int byte = 0; byte < 256; ++byte) every_byte.push_back(static_cast<char>(byte));
  const std::string bytes = frame("first") + frame("") + frame(every_byte) + frame("") + frame("") +
                            frame(header(5)) + frame("last");
  wire.send(bytes);
  wire.expect(bytes);
  expect_echo(wire, "");
  wire.expect_silence();

  // Asio writes at most 64 KiB at once, so the rest of this reply needs its buffer to stay alive.
  expect_echoes(wire, numbered_frame(1, 100'000));
}

GRADED_TEST(Echo, EveryCut, 2,
            "the replies are the same no matter how TCP splits the stream" + cite("1a.1")) {
  ServerProcess server(echo_server());
  Wire wire(server);
  const std::string bytes = frame("one") + frame("") + frame("three") + frame("four");
  wire.send_in_pieces(bytes, 1);
  wire.expect(bytes);
  for (std::size_t cut = 1; cut < bytes.size(); ++cut) {
    wire.send_cut(bytes, {cut});
    wire.expect(bytes);
  }

  log_step("the next frame is incomplete; the server must answer the ones before it");
  wire.send_cut(bytes + header(4).substr(0, 3), {5, bytes.size() - 1});
  wire.expect(bytes);
  wire.expect_silence();
  wire.send(header(4).substr(3) + "tail");
  wire.expect(frame("tail"));

  Random random(grading::seed(), "cuts");
  for (int round = 0; round < 20; ++round) {
    std::vector<std::size_t> cuts;
    for (int i = 0; i < 5; ++i) cuts.push_back(1 + random.below(bytes.size() - 1));
    std::ranges::sort(cuts);
    wire.send_cut(bytes, cuts);
    wire.expect(bytes);
  }
}

GRADED_TEST(Echo, ManyFramesInOneRead, 2,
            "the server echoes every complete frame without waiting for more bytes" +
                cite("1a.1")) {
  ServerProcess server(echo_server());
  Wire wire(server);

  server.pause();
  const std::string few = frame("a") + frame("bb") + frame("ccc") + header(9) + "half";
  wire.send(few);
  server.resume();

  wire.expect(frame("a") + frame("bb") + frame("ccc"));
  wire.expect_silence();
  wire.send("whole");
  wire.expect(frame("halfwhole"));

  expect_echoes(wire, numbered_frames(10'000, 20));
  wire.expect_silence();
}

GRADED_TEST(Echo, LongestFrameAndHostileLengths, 1,
            "an oversized length closes only its own connection and allocates no memory" +
                cite("1a.2")) {
  ServerProcess server(echo_server());
  Wire bystander(server, {.name = "bystander"});
  const std::string longest = numbered_frame(7, default_max_payload);
  bystander.send_and_expect(longest, longest,
                            "a frame of exactly the limit must come back unchanged" + cite("1a.2"));

  // If a server writes its replies one by one, most are still queued when it sees the length.
  const std::string before = frame("one") + frame("two") + frame("three");
  for (const std::uint32_t length :
       {default_max_payload + 1, 50'000'000U, 0x7fffffffU, 0x80000001U, 0xfffffffcU, 0xffffffffU}) {
    Wire hostile(server, {.name = "client that announces " + std::to_string(length) + " bytes"});
    hostile.send(before + header(length));
    hostile.expect_close_after(before);
  }

  EXPECT_LT(server.peak_memory(), max_peak_memory)
      << "the server must use less than 32 MB of memory" << cite("1a.2");
  EXPECT_LT(server.largest_allocation(), max_single_allocation)
      << "the server must not request 16 MB of memory at once" << cite("1a.2");
  expect_echo(bystander, "still here");
  expect_served(server, "newcomer");
}

GRADED_TEST(Echo, LingeringClose, 1,
            "after an oversized length, the server delivers earlier replies, discards further "
            "input and closes within 10 seconds" +
                cite("1a.2")) {
  ServerProcess server(echo_server());
  Wire bystander(server, {.name = "bystander"});
  expect_echo(bystander, "here");
  server.settle();
  const std::size_t descriptors = server.open_descriptors();

  Wire flooder(server, {.name = "client that keeps sending after an oversized length"});
  flooder.send(header(default_max_payload + 1));
  flooder.send_until_full(std::string(48 * megabyte, 'x'));
  server.settle();

  EXPECT_LT(server.peak_memory(), max_peak_memory)
      << "the server must discard the bytes after an oversized length, but it used 32 MB or more"
      << cite("1a.2");
  expect_echo(bystander, "still here");
  expect_served(server, "newcomer");

  log_step(
      "a slow client sends frames, a length that is too long, and more bytes; it must get its "
      "replies");
  Wire slow(server, {.name = "slow client with an oversized frame", .receive_buffer = 4096});
  const std::string before = numbered_frames(12, 16 << 10);
  slow.send_until_full(before + header(0xffffffffU) + std::string(megabyte / 2, 'x'));
  server.settle();
  slow.expect(before, "the replies differ from the frames" + cite("1a.2"));
  slow.expect_close();

  log_step("neither client closes, and one keeps sending; the server must close within 10 seconds");
  for (int second = 0; second < 10; ++second) {
    flooder.send_until_full("x");
    server.advance(1s);
  }
  EXPECT_LE(server.open_descriptors(), descriptors)
      << "after 10 seconds, the server has more open descriptors than before these clients"
      << cite("1a.2");

  const std::string one = numbered_frame(0, 16 << 10);
  expect_lingering_close(server, one + header(50'000'000), one);
}

GRADED_TEST(Echo, TheLimitIsConfigurable, 1,
            "the server enforces the configured `max_payload`" + cite("1a.2")) {
  ServerProcess server(echo_server({.max_payload = 10}), {.name = "a server with a limit of 10"});
  Wire wire(server);
  wire.send(frame("0123456789") + header(11));
  wire.expect_close_after(frame("0123456789"));
}

}  // namespace
}  // namespace octet::sockets::grader
