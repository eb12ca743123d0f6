#pragma once

#include <asio/awaitable.hpp>
#include <asio/buffer.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>

namespace octet::net {

/// A connection between two nodes. This class is plain TCP and believes every peer, which is only
/// good enough for the loopback. runtime/tls/ overrides it.
class Stream {
 public:
  enum class Side { client, server };

  explicit Stream(asio::ip::tcp::socket socket) : socket_(std::move(socket)) {}
  virtual ~Stream() = default;

  /// Returns why the peer is refused. It is empty if the peer is accepted, or has only hung up.
  /// Sets the error unless the peer is accepted.
  virtual asio::awaitable<std::string> handshake(Side, asio::error_code&) { co_return ""; }

  /// Whether the peer may speak as this node. Requires a handshake.
  virtual bool is_node(std::uint32_t) { return true; }

  virtual asio::awaitable<std::size_t> read_some(asio::mutable_buffer into,
                                                 asio::error_code& error) {
    return socket_.async_read_some(into, asio::redirect_error(asio::use_awaitable, error));
  }
  virtual asio::awaitable<std::size_t> write(asio::const_buffer bytes, asio::error_code& error) {
    return asio::async_write(socket_, bytes, asio::redirect_error(asio::use_awaitable, error));
  }

  /// Ends all operations with an error.
  void close() {
    asio::error_code ignored;  // the socket is closed even then
    socket_.close(ignored);
  }

  asio::ip::tcp::socket& socket() { return socket_; }

 private:
  asio::ip::tcp::socket socket_;
};

/// Makes the stream of a new connection.
using Transport = std::function<std::shared_ptr<Stream>(asio::ip::tcp::socket)>;

inline std::shared_ptr<Stream> plain_tcp(asio::ip::tcp::socket socket) {
  return std::make_shared<Stream>(std::move(socket));
}

}  // namespace octet::net
