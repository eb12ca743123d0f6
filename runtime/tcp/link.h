#pragma once

#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <string>

#include "runtime/codec/bytes.h"
#include "runtime/net/address.h"
#include "runtime/net/stream.h"

namespace octet::tcp {

struct LinkOptions {
  NodeId peer;
  net::Address address;          // resolved on every connection attempt
  std::function<Bytes()> hello;  // makes the first frame of a connection
  net::Transport transport = net::plain_tcp;
  /// Called with a status message when the peer becomes reachable or unreachable.
  std::function<void(const std::string&)> on_status = [](const std::string&) {};
};

/// Outgoing connection to a peer, which reconnects automatically with a backoff of up to 500 ms.
///
/// Delivery is best effort. Messages are queued while connecting, but dropped if the attempt fails,
/// during backoff, while the link is cut, if the queue is full, or if they exceed max_frame. A
/// message larger than max_queue is accepted when the queue is empty.
class Link : public std::enable_shared_from_this<Link> {
 public:
  static constexpr std::size_t max_queue = 16U << 20;  // bytes

  Link(asio::io_context& io, LinkOptions options);

  /// Runs until close().
  void start();
  void close();

  void send(const Bytes& message);

  /// Ends the current backoff, if any.
  void retry_now() { pause_.cancel(); }

  /// Cuts or restores the link. A cut link drops all messages and closes the connection.
  void cut(bool is_cut);

 private:
  bool has_room(const Bytes& message) const;
  asio::awaitable<void> stay_connected();
  asio::awaitable<void> use_connection();
  asio::awaitable<void> write_queue(net::Stream& stream);
  asio::awaitable<void> watch(std::shared_ptr<net::Stream> stream);
  void report(const std::string& status);
  void disconnect();

  LinkOptions options_;
  std::shared_ptr<net::Stream> stream_;
  std::string status_;  // the last one reported
  asio::steady_timer pause_;
  asio::steady_timer more_to_send_;  // never expires; its cancellation wakes write_queue()
  std::string queue_;                // encoded frames waiting to be written
  bool is_open_ = false;             // whether the queue takes messages: connected or connecting
  bool is_cut_ = false;
  bool is_closed_ = false;
};

}  // namespace octet::tcp
