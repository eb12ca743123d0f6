#pragma once

#include <array>
#include <asio/awaitable.hpp>
#include <asio/buffer.hpp>
#include <asio/experimental/awaitable_operators.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>

#include "runtime/clock.h"

namespace octet::tcp {

/// Discards input until the peer closes the connection.
inline asio::awaitable<void> discard_input(asio::ip::tcp::socket& socket) {
  asio::error_code error;
  std::array<char, 16 << 10> rest;
  while (!error) {
    co_await socket.async_read_some(asio::buffer(rest),
                                    asio::redirect_error(asio::use_awaitable, error));
  }
}

/// Ends our side of the connection and gives the peer two seconds to end its own. Closing a socket
/// with unread data sends a reset, which could destroy our last response (RFC 9112, §9.6).
inline asio::awaitable<void> lingering_close(asio::ip::tcp::socket& socket) {
  using asio::experimental::awaitable_operators::operator||;
  asio::error_code ignored;  // the client might have disconnected
  socket.shutdown(asio::ip::tcp::socket::shutdown_send, ignored);

  Timer deadline(socket.get_executor(), std::chrono::seconds(2));
  co_await (discard_input(socket) || deadline.async_wait(asio::use_awaitable));
}

}  // namespace octet::tcp
