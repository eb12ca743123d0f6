#include "tools/student/chaos/connection.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/post.hpp>
#include <asio/write.hpp>

#include "runtime/text/count_of.h"

namespace octet::chaos {
namespace {

using asio::ip::tcp;
using namespace std::chrono_literals;

constexpr std::size_t max_segments = 64;

}  // namespace

Connection::Connection(tcp::socket client, const Faults& faults, const Random& random, Log log)
    : faults_(faults), random_(random), log_(std::move(log)), client_(std::move(client)) {}

void Connection::start(const tcp::endpoint& server) {
  log_("accepted", /*is_error=*/false);
  if (faults_.cut) {
    cut_timer_.expires_after(*faults_.cut);
    cut_timer_.async_wait([weak = weak_from_this()](std::error_code) {
      if (const auto self = weak.lock()) self->close("cut");
    });
  }

  if (faults_.blackhole == 0s) {  // the server never sees this client
    read(up_);
    return;
  }

  server_.async_connect(server, [this, self = shared_from_this()](std::error_code error) {
    if (error) {
      close("cannot reach the server: " + error.message(), /*is_error=*/true);
      return;
    }
    for (Pipe* const pipe : {&up_, &down_}) {
      pipe->to.set_option(tcp::no_delay(true), error);  // Nagle's algorithm would add delay
      read(*pipe);
    }
  });
}

void Connection::read(Pipe& pipe) {
  const auto on_read = [this, &pipe, self = shared_from_this()](std::error_code error,
                                                                std::size_t size) {
    if (error && error != asio::error::eof) {
      close(error.message());
      return;
    }

    const Clock::duration jitter_offset(random_.below(2 * faults_.jitter.count() + 1));
    pipe.queue.push_back({{pipe.incoming.data(), size},
                          Clock::now() + faults_.delay - faults_.jitter + jitter_offset});
    if (pipe.queue.size() == 1) wait(pipe);
    if (size > 0 && pipe.queue.size() < max_segments) read(pipe);
  };
  pipe.from.async_read_some(asio::buffer(pipe.incoming), on_read);
}

void Connection::wait(Pipe& pipe) {
  pipe.free_at = std::max(pipe.free_at, pipe.queue.front().due);
  auto next = [this, &pipe, self = shared_from_this()](std::error_code = {}) { write(pipe); };
  if (pipe.free_at <= Clock::now()) {
    asio::post(client_.get_executor(), next);
    return;
  }
  pipe.timer.expires_at(pipe.free_at);
  pipe.timer.async_wait(next);
}

void Connection::write(Pipe& pipe) {
  const std::string& bytes = pipe.queue.front().bytes;
  std::size_t size = bytes.size();

  if (faults_.blackhole && Clock::now() >= accepted_at_ + *faults_.blackhole) {
    log_(fmt::format("{}: dropped {}", pipe.name, count_of(size, "byte")), /*is_error=*/false);
    advance(pipe, size);
    return;
  }

  if (size == 0) {
    std::error_code ignored;  // the peer may have closed the connection
    pipe.to.shutdown(tcp::socket::shutdown_send, ignored);
    log_(fmt::format("{}: end of the stream", pipe.name), /*is_error=*/false);
    return;
  }

  if (faults_.chunk > 0) {
    size = std::min(size, faults_.chunk);
    pipe.free_at += 1ms;  // keeps the receiver from reading several chunks together
  }
  if (faults_.bandwidth > 0) {
    // We limit each write to about 50 ms of the bandwidth, so that the data flows evenly.
    size = std::min<std::size_t>(size, faults_.bandwidth / 20 + 1);
    pipe.free_at += Clock::duration(1'000'000'000 * size / faults_.bandwidth);
  }

  const auto on_written = [this, &pipe, self = shared_from_this()](std::error_code error,
                                                                   std::size_t written) {
    if (error) {
      close(error.message());
      return;
    }
    log_(fmt::format("{}: {}", pipe.name, count_of(written, "byte")), /*is_error=*/false);
    advance(pipe, written);
  };
  asio::async_write(pipe.to, asio::buffer(bytes, size), on_written);
}

/// Removes `size` bytes from the front of the queue, resuming reads if that makes room.
void Connection::advance(Pipe& pipe, std::size_t size) {
  if (pipe.queue.front().bytes.erase(0, size).empty()) {
    if (pipe.queue.size() == max_segments && !pipe.queue.back().bytes.empty()) read(pipe);
    pipe.queue.pop_front();
  }
  if (!pipe.queue.empty()) wait(pipe);
}

void Connection::close(const std::string& reason, bool is_error) {
  if (!client_.is_open()) return;
  log_(reason + "; closed both ends", is_error);
  std::error_code ignored;
  client_.close(ignored);
  server_.close(ignored);
}

}  // namespace octet::chaos
