#pragma once

#include <array>
#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include "runtime/clock.h"

namespace octet::sockets {

/// Server side of one TCP connection, with a queue for outgoing bytes. Use it only on the thread
/// that runs the io_context.
///
/// At most one write is in flight, and bytes sent in the meantime are batched, in order, into the
/// next write.
///
/// Because the queue is unbounded, the server has to limit it by checking queued_bytes() and either
/// dropping data or waiting in drain() instead of reading (backpressure).
class Connection : public std::enable_shared_from_this<Connection> {
 public:
  /// Queue size in bytes above which a server should wait in drain().
  static constexpr std::size_t high_watermark = 256 << 10;

  explicit Connection(asio::ip::tcp::socket socket);

  /// Returns the peer's address, which is empty after a reset or close but still available after a
  /// half-close.
  asio::ip::tcp::endpoint peer() const;

  /// Waits for more bytes from the peer and returns a view that is valid until the next co_await.
  ///
  /// Returns an empty view once the peer has half-closed, the connection has broken, or abort() has
  /// been called. After a half-close, the peer will still receive the queued output.
  asio::awaitable<std::string_view> read();

  /// Queues `bytes` without blocking, or discards them if the connection has closed.
  void send(std::string_view bytes);

  /// The number of bytes passed to send() that the kernel has not yet accepted.
  std::size_t queued_bytes() const;

  /// Waits until at most `left` bytes are queued or the connection has closed.
  asio::awaitable<void> drain(std::size_t left = 0);

  /// Flushes the queue, shuts down the sending side, and closes the connection (rule 1a.2).
  asio::awaitable<void> finish();

  /// Resets the connection immediately, discarding queued output. Coroutines waiting in read() or
  /// drain() will resume after this call returns.
  void abort();

 private:
  void write();
  void written(asio::error_code error);
  void close();

  asio::ip::tcp::socket socket_;

  std::array<char, 16 << 10> read_buffer_ = {};
  bool has_input_ended_ = false;  // a read has reported the end of the stream or an error

  std::string queued_;     // bytes waiting for the next write
  std::string in_flight_;  // bytes of the current write, or empty if there is none
  Timer progress_;         // never expires; cancel() wakes drain()
};

}  // namespace octet::sockets
