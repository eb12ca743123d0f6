#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <cstdint>
#include <functional>
#include <memory>

#include "connection.h"

namespace octet::sockets {

/// Coroutine that serves one connection. When the session returns, the listener will call finish()
/// to flush queued output and close the connection.
using Session = std::function<asio::awaitable<void>(std::shared_ptr<Connection>)>;

/// Listens on a port and runs one session for each connection.
///
/// Errors on individual connections don't stop the listener. If the process runs out of file
/// descriptors, new connections wait until one is free (rule 1a.8).
class Listener {
 public:
  /// Starts listening on `at`, or throws std::system_error on failure. If the port is 0, the kernel
  /// will choose one. The io_context has to outlive the listener.
  Listener(asio::io_context& io, asio::ip::tcp::endpoint at, Session session);
  ~Listener();  // stops the listener, as stop() does
  Listener(const Listener&) = delete;
  Listener& operator=(const Listener&) = delete;

  /// Returns the listening port.
  std::uint16_t port() const;

  /// Stops listening and aborts every connection, after which each session will see end of stream
  /// and the io_context will run out of work. It is safe to call this more than once.
  void stop();

 private:
  struct State;
  static asio::awaitable<void> accept(std::shared_ptr<State> state);
  static asio::awaitable<void> serve(std::shared_ptr<State> state,
                                     std::shared_ptr<Connection> connection);

  std::shared_ptr<State> state_;  // shared with coroutines that can outlive the listener
};

}  // namespace octet::sockets
