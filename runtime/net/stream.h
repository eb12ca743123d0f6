#pragma once

#include <asio/awaitable.hpp>
#include <asio/buffer.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace octet::net {

/// Connection between two nodes. This base class uses unauthenticated TCP, which is suitable only
/// for loopback connections; see runtime/tls/ for the secure subclass.
class Stream {
 public:
  enum class Side { client, server };

  struct HandshakeError {
    std::optional<std::string> refusal = {};  // why we rejected the peer, unless it disconnected
  };
  using HandshakeResult = std::expected<void, HandshakeError>;

  explicit Stream(asio::ip::tcp::socket socket) : socket_(std::move(socket)) {}
  virtual ~Stream() = default;

  /// Succeeds once we have accepted the peer.
  virtual asio::awaitable<HandshakeResult> handshake(Side) { co_return HandshakeResult(); }

  /// Whether the peer is authorized to act as the given node. Requires a completed handshake.
  virtual bool is_node(std::uint32_t) { return true; }

  virtual asio::awaitable<std::size_t> read_some(asio::mutable_buffer into,
                                                 asio::error_code& error) {
    return socket_.async_read_some(into, asio::redirect_error(asio::use_awaitable, error));
  }
  virtual asio::awaitable<std::size_t> write(asio::const_buffer bytes, asio::error_code& error) {
    return asio::async_write(socket_, bytes, asio::redirect_error(asio::use_awaitable, error));
  }

  /// Closes the socket, causing pending operations to fail.
  void close() {
    asio::error_code ignored;  // the socket is closed regardless
    socket_.close(ignored);
  }

  asio::ip::tcp::socket& socket() { return socket_; }

 private:
  asio::ip::tcp::socket socket_;
};

/// Factory that wraps a newly connected socket in a Stream.
using Transport = std::function<std::shared_ptr<Stream>(asio::ip::tcp::socket)>;

inline std::shared_ptr<Stream> plain_tcp(asio::ip::tcp::socket socket) {
  return std::make_shared<Stream>(std::move(socket));
}

}  // namespace octet::net
