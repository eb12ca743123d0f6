#include "connection.h"

#include <asio/buffer.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <utility>

#include "runtime/check.h"

namespace octet::sockets {
namespace {

using asio::ip::tcp;

/// How long finish() waits for the peer to close its side.
constexpr Clock::duration close_timeout = std::chrono::seconds(2);

}  // namespace

Connection::Connection(tcp::socket socket)
    : socket_(std::move(socket)), progress_(socket_.get_executor(), Clock::time_point::max()) {
  asio::error_code ignored;  // if the socket is broken, read() reports it
  socket_.set_option(tcp::no_delay(true), ignored);
}

tcp::endpoint Connection::peer() const {
  asio::error_code ignored;
  return socket_.remote_endpoint(ignored);
}

asio::awaitable<std::string_view> Connection::read() {
  if (has_input_ended_) co_return std::string_view();

  asio::error_code error;
  const std::size_t count = co_await socket_.async_read_some(
      asio::buffer(read_buffer_), asio::redirect_error(asio::use_awaitable, error));
  if (!error) co_return std::string_view(read_buffer_.data(), count);

  // After a half-close, the peer still expects its replies. Any other error breaks both directions.
  has_input_ended_ = true;
  if (error != asio::error::eof) abort();
  co_return std::string_view();
}

void Connection::send(std::string_view bytes) {
  if (!socket_.is_open()) return;
  queued_.append(bytes);
  if (in_flight_.empty()) write();
}

std::size_t Connection::queued_bytes() const {
  return queued_.size() + in_flight_.size();
}

asio::awaitable<void> Connection::drain(std::size_t left) {
  asio::error_code cancelled;  // cancellation signals progress
  while (socket_.is_open() && queued_bytes() > left) {
    co_await progress_.async_wait(asio::redirect_error(asio::use_awaitable, cancelled));
  }
}

asio::awaitable<void> Connection::finish() {
  co_await drain();
  OCTET_CHECK(!socket_.is_open() || queued_bytes() == 0, "all replies precede the shutdown");
  asio::error_code ignored;  // the peer might have disconnected
  socket_.shutdown(tcp::socket::shutdown_send, ignored);

  // Closing a socket with unread input sends a TCP reset, which can destroy replies that the peer
  // hasn't read yet. We therefore discard input until the peer also closes.
  Timer deadline(socket_.get_executor(), close_timeout);
  deadline.async_wait([self = shared_from_this()](asio::error_code error) {
    if (!error) self->abort();
  });
  while (!(co_await read()).empty()) {
  }
  close();
}

void Connection::abort() {
  if (!socket_.is_open()) return;
  asio::error_code ignored;
  // A linger time of zero makes close() send a TCP reset.
  socket_.set_option(asio::socket_base::linger(true, 0), ignored);
  close();
}

/// Starts writing everything that is queued, if anything is.
void Connection::write() {
  OCTET_CHECK(in_flight_.empty(), "at most one write is in flight");
  if (queued_.empty()) return;

  in_flight_ = std::exchange(queued_, {});
  asio::async_write(
      socket_, asio::buffer(in_flight_),
      [self = shared_from_this()](asio::error_code error, std::size_t) { self->written(error); });
}

void Connection::written(asio::error_code error) {
  in_flight_.clear();
  if (error) {
    abort();
    return;
  }

  progress_.cancel();
  write();
}

void Connection::close() {
  asio::error_code ignored;
  socket_.close(ignored);
  queued_.clear();
  progress_.cancel();
}

}  // namespace octet::sockets
