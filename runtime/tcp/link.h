#pragma once

#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/steady_timer.hpp>
#include <memory>
#include <string>

#include "runtime/codec/bytes.h"

namespace octet::tcp {

/// The connection to another node. It connects and reconnects by itself, with pauses of up to a
/// second. Messages wait while it connects. A message that cannot be sent is dropped, as a network
/// would drop it: when connecting fails and during these pauses, while the link is cut, when the
/// queue is full because the other node is slow, or when the message is longer than a frame may be.
/// A message longer than the queue is sent alone.
class Link : public std::enable_shared_from_this<Link> {
 public:
  static constexpr std::size_t max_queue = 16U << 20;  // bytes

  /// `hello` is the first frame of every connection.
  Link(asio::io_context& io, asio::ip::tcp::endpoint to, Bytes hello);

  /// Runs until close().
  void start();
  void close();

  void send(const Bytes& message);

  /// Cuts or restores the link. A cut link drops all messages and closes the connection.
  void cut(bool is_cut);

 private:
  bool has_room(const Bytes& message) const;
  asio::awaitable<void> stay_connected();
  void open_queue();
  asio::awaitable<void> write_queue();
  void disconnect();

  asio::ip::tcp::endpoint to_;
  Bytes hello_;
  asio::ip::tcp::socket socket_;
  asio::steady_timer pause_;
  asio::steady_timer more_to_send_;  // never expires; its cancellation wakes write_queue()
  std::string queue_;                // frames
  bool is_open_ = false;             // whether the queue takes messages: connected or connecting
  bool is_cut_ = false;
  bool is_closed_ = false;
};

}  // namespace octet::tcp
