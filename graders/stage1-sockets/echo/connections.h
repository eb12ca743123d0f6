#pragma once

#include <chrono>
#include <cstddef>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/wire.h"
#include "graders/stage1-sockets/frames.h"
#include "graders/stage1-sockets/servers.h"

/// Helpers that fill a connection's buffers and check that the server has released it.
namespace octet::sockets::grader {

inline constexpr std::size_t kilobyte = 1 << 10;
inline constexpr std::size_t large_payload = 256 * kilobyte;  // larger than any socket buffer

/// The longest that a server is allowed to wait after a failure (rules 1a.2, 1a.8).
inline constexpr std::chrono::seconds max_backoff{10};

inline void expect_descriptors(grading::ServerProcess& server, std::size_t at_most) {
  server.advance(max_backoff);
  EXPECT_LE(server.open_descriptors(), at_most)
      << "the server has more open descriptors than before these clients, which have all "
         "disconnected"
      << cite("1a.7");
}

/// Sends frames until replies fill the kernel's buffers, forcing the server to queue replies or
/// stop reading, and returns the bytes sent.
inline std::string send_until_replies_queue(grading::ServerProcess& server, grading::Wire& wire) {
  constexpr std::size_t payload = 16 * kilobyte;
  constexpr std::size_t batch = 4;           // frames between two checks of the server
  constexpr std::size_t max_frames = 4'000;  // more than any socket buffers hold
  std::string sent;

  for (std::size_t i = 0; i < max_frames; ++i) {
    const std::string next = numbered_frame(i, payload);
    wire.send(next);
    sent += next;
    if (i % batch != batch - 1) continue;
    server.settle();
    if (wire.unread_by_server() > 0 || wire.written_by_server() + 2 * payload < sent.size()) {
      return sent;
    }
  }
  grading::fail("the system's buffers never fill up, although the client reads no replies");
}

}  // namespace octet::sockets::grader
