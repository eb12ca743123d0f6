#pragma once

#include <asio/awaitable.hpp>
#include <asio/basic_stream_socket.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/use_awaitable.hpp>
#include <cstddef>
#include <string_view>
#include <vector>

#include "runtime/clock.h"

namespace octet::service::app::postgres {

// Using the concrete executor type avoids the overhead of type erasure in coroutines and sockets.
using Executor = asio::io_context::executor_type;
template <class T>
using Task = asio::awaitable<T, Executor>;
inline constexpr asio::use_awaitable_t<Executor> use_task;

inline Task<void> pause(asio::io_context& io, Clock::duration time) {
  Timer timer(io, time);
  co_await timer.async_wait(use_task);
}

/// Buffered socket, optimized for many short messages.
class Stream {
 public:
  /// How many bytes can be received but not yet consumed.
  static constexpr std::size_t max_received_bytes = 64 << 20;

  using Socket = asio::basic_stream_socket<asio::ip::tcp, Executor>;

  explicit Stream(Socket socket);

  /// Sends as much as possible without blocking, usually everything, and removes that prefix from
  /// `bytes`. If the result is false, the caller must co_await send(bytes).
  bool try_send(std::string_view& bytes);

  /// Sends all of `bytes`, returning false if the connection fails.
  Task<bool> send(std::string_view bytes);

  /// Waits for more data. Closes the connection and returns false if it has failed or unconsumed
  /// data has reached the buffer's size limit.
  Task<bool> receive();

  /// Returns the unconsumed data, which is valid until the next call to receive() or consume().
  std::string_view received() const { return {buffer_.data(), end_}; }
  void consume(std::size_t size);

  void close();
  bool is_open() const { return socket_.is_open(); }

 protected:
  Socket& socket() { return socket_; }

 private:
  Socket socket_;
  std::vector<char> buffer_;
  std::size_t end_ = 0;  // number of valid bytes in buffer_
};

}  // namespace octet::service::app::postgres
