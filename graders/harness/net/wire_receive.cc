#include "graders/harness/net/wire.h"

#include <fmt/format.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/bytes.h"
#include "runtime/text/count_of.h"

namespace octet::grading {
namespace {

constexpr std::size_t read_chunk_size = 64 << 10;  // bytes per recv()

}  // namespace

Wire::ReadResult Wire::read_some(std::size_t max) {
  std::array<char, read_chunk_size> chunk;
  const ssize_t size = ::recv(socket_.number(), chunk.data(), std::min(max, chunk.size()), 0);
  if (size > 0) {
    buffer_.append(chunk.data(), static_cast<std::size_t>(size));
    received_ += static_cast<std::uint64_t>(size);
    return ReadResult::bytes;
  }

  if (size == 0) return ReadResult::end;
  if (errno == EAGAIN || errno == EINTR) return ReadResult::nothing;
  was_reset_ = true;
  return ReadResult::reset;
}

/// Buffers up to `max` bytes until done() holds, using `what` to describe them on failure.
void Wire::read_until(const std::string& what, std::size_t max, const std::function<bool()>& done) {
  Watchdog watchdog(*server_);
  while (!done()) {
    const ReadResult input = read_some(max - buffer_.size());
    if (input == ReadResult::bytes) {
      watchdog.progress();
      continue;
    }

    const std::string waited =
        fmt::format("{} waited for {}; {}", name_, what, describe_received());
    if (input != ReadResult::nothing) fail_disconnected(input, waited);
    watchdog.wait_or_fail(socket_.number(), POLLIN, waited);
  }
}

std::string Wire::describe_received() const {
  if (buffer_.empty()) return "nothing came";
  return fmt::format("{} came: {}", count_of(buffer_.size(), "byte"), show(buffer_));
}

std::string Wire::consume(std::size_t count) {
  std::string bytes = buffer_.substr(0, count);
  buffer_.erase(0, count);
  log_step(fmt::format("{} receives {}", name_, show(bytes)));
  return bytes;
}

std::string Wire::receive(std::size_t count) {
  read_until(count_of(count, "byte"), count, [&] { return buffer_.size() >= count; });
  return consume(count);
}

std::string Wire::receive_until(std::string_view delimiter) {
  std::size_t end = std::string::npos;
  read_until(fmt::format("bytes up to {}", show(delimiter)), std::string::npos, [&] {
    end = buffer_.find(delimiter);
    return end != std::string::npos;
  });
  return consume(end + delimiter.size());
}

void Wire::expect(std::string_view bytes) {
  const auto as_expected = [&] {
    const std::size_t size = std::min(buffer_.size(), bytes.size());
    return std::string_view(buffer_).substr(0, size) == bytes.substr(0, size);
  };
  read_until(show(bytes), bytes.size(),
             [&] { return buffer_.size() >= bytes.size() || !as_expected(); });

  if (!as_expected()) {
    fail_claim(fmt::format("{} expected {}; {}", name_, show(bytes),
                           difference(buffer_, bytes.substr(0, buffer_.size()))));
  }
  consume(bytes.size());
}

void Wire::expect_silence() {
  server_->settle();
  const ReadResult input = buffer_.empty() ? read_some(read_chunk_size) : ReadResult::bytes;
  switch (input) {
    case ReadResult::nothing:
      log_step(fmt::format("{} receives nothing more", name_));
      return;
    case ReadResult::bytes:
      fail(fmt::format("{} expected no more bytes; {}", name_, describe_received()));
    default:
      fail_disconnected(input, fmt::format("{} expected nothing to happen", name_));
  }
}

void Wire::expect_close_after(std::string_view rest) {
  Watchdog watchdog(*server_);
  const auto expectation = [&] {
    return rest.empty() ? fmt::format("{} waited for the connection to close", name_)
                        : fmt::format("{} waited for {} and then for the connection to close",
                                      name_, show(rest));
  };

  for (;;) {
    const ReadResult input = read_some(read_chunk_size);
    if (input == ReadResult::bytes) {
      watchdog.progress();
      const std::string_view came = buffer_;
      if (came.size() <= rest.size() && came == rest.substr(0, came.size())) continue;
      fail(fmt::format("{}; {}", expectation(), difference(came, rest)));
    }

    if (input == ReadResult::end && buffer_ == rest) break;
    if (input == ReadResult::reset && rest.empty() && buffer_.empty()) break;
    if (input != ReadResult::nothing) {
      fail_disconnected(input, fmt::format("{}; {}", expectation(), describe_received()));
    }
    watchdog.wait_or_fail(
        socket_.number(), POLLIN,
        fmt::format("{}; {}, and it stays open", expectation(), describe_received()));
  }

  if (!rest.empty()) consume(rest.size());
  if (const auto end = server_->ended()) server_->give_up(Watchdog::Reason::ended, expectation());
  log_step(fmt::format("{} sees the server close the connection", name_));
}

std::string Wire::receive_all() {
  Watchdog watchdog(*server_);
  for (;;) {
    const ReadResult input = read_some(read_chunk_size);
    if (input == ReadResult::end || input == ReadResult::reset) break;
    if (input == ReadResult::bytes) {
      watchdog.progress();
      continue;
    }
    watchdog.wait_or_fail(socket_.number(), POLLIN,
                          fmt::format("{} waited for the connection to close; {}, and it "
                                      "stays open",
                                      name_, describe_received()));
  }
  return consume(buffer_.size());
}

}  // namespace octet::grading
