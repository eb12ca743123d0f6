#pragma once

// Precompiled header for solutions that use Asio.
#include "cmake/headers/standard.h"
// Asio 1.22 uses <utility> without including it.
#include <asio/awaitable.hpp>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/post.hpp>
#include <asio/redirect_error.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>

#ifdef __clang__  // GCC would compile this coroutine into every object
namespace octet::precompiled {

/// Never called; exists only to instantiate the templates that most servers use.
inline asio::awaitable<void> use_sockets(asio::ip::tcp::acceptor& acceptor, std::string text) {
  std::error_code error;
  auto token = asio::redirect_error(asio::use_awaitable, error);
  auto socket = co_await acceptor.async_accept(token);
  co_await socket.async_read_some(asio::buffer(text), token);
  co_await asio::async_write(socket, asio::buffer(text), token);
  asio::co_spawn(socket.get_executor(), use_sockets(acceptor, text), asio::detached);
}

}  // namespace octet::precompiled
#endif
