#pragma once

#include <sys/socket.h>

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>

namespace octet::service::app {

/// Listens on `at`, or throws std::system_error. If `shares_port` is set, other processes of this
/// user can do the same, and the kernel divides new connections among those that are alive.
inline asio::ip::tcp::acceptor listen_on(asio::io_context& io, const asio::ip::tcp::endpoint& at,
                                         bool shares_port) {
  using ReusePort = asio::detail::socket_option::boolean<SOL_SOCKET, SO_REUSEPORT>;

  asio::ip::tcp::acceptor acceptor(io, at.protocol());
  acceptor.set_option(asio::ip::tcp::acceptor::reuse_address(true));
  acceptor.set_option(ReusePort(shares_port));
  acceptor.bind(at);
  acceptor.listen();
  return acceptor;
}

}  // namespace octet::service::app
