#pragma once

#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include "runtime/clock.h"

namespace octet::sockets {

/// One TCP connection of a server. It reads bytes, and it has a queue of bytes to write. Use it
/// only on the thread that runs its io_context.
///
/// At most one write is in flight. Bytes that are sent meanwhile wait in the queue, in order, and
/// the next write takes all of them.
///
/// This class does not limit its queue; the server does. It looks at queued_bytes() and either
/// waits in drain(), which also stops it from reading, or drops something.
class Connection : public std::enable_shared_from_this<Connection> {
 public:
  /// A server should wait in drain() when more bytes than this are queued.
  static constexpr std::size_t high_watermark = 256 << 10;

  explicit Connection(asio::ip::tcp::socket socket);

  /// The address of the peer. It is empty once the connection is reset or closed, but not when the
  /// peer has only ended its side.
  asio::ip::tcp::endpoint peer() const;

  /// Waits for the next bytes of the peer and returns them. They are valid until the next co_await.
  ///
  /// Returns nothing at the end: the peer has ended its side, the connection broke, or abort() was
  /// called. A peer that has ended its side still receives what is queued.
  asio::awaitable<std::string_view> read();

  /// Queues bytes and returns at once. Does nothing after the connection has closed.
  void send(std::string_view bytes);

  /// The number of bytes that were given to send() and not yet taken by the system.
  std::size_t queued_bytes() const;

  /// Waits until at most `left` bytes are queued or the connection has closed.
  asio::awaitable<void> drain(std::size_t left = 0);

  /// Writes everything that is queued, ends this side of the connection, and closes (rule 1a.2).
  asio::awaitable<void> finish();

  /// Resets the connection at once and drops what is queued. Coroutines that wait in read() or
  /// drain() resume, but not inside this call.
  void abort();

 private:
  void write();
  void written(asio::error_code error);
  void close();

  asio::ip::tcp::socket socket_;
  std::string queued_;          // for the next write
  std::string in_flight_;       // used by the write in flight
  bool write_pending_ = false;  // a write is in flight, or about to start
  Timer progress_;              // never expires; cancel() wakes drain()
};

}  // namespace octet::sockets
