#pragma once

#include <asio/awaitable.hpp>
#include <memory>
#include <string>
#include <string_view>

#include "echo/connection.h"
#include "runtime/http/reader.h"

namespace octet::service {

using sockets::Connection;

/// Waits until another coroutine ends and cancels this one.
asio::awaitable<void> until_cancelled();

/// Whether the connection has broken, or was closed here.
bool is_gone(const Connection& connection);

/// The HTTP messages that arrive on one connection, one after the other.
class MessageReader {
 public:
  MessageReader(std::shared_ptr<Connection> connection, http::Kind kind);

  /// Waits for the head of the next message. Returns null if the connection ends before it, or if
  /// the bytes are no HTTP. The head is valid until the next call. The response to a HEAD request
  /// has no body.
  asio::awaitable<const http::Head*> next(bool has_no_body = false);
  const http::Head& head() const { return reader_.head(); }

  /// Waits for the next bytes of the message's body, as they are sent. Returns nothing at its end,
  /// or if the connection breaks. They are valid until the next co_await.
  asio::awaitable<std::string_view> body();

  /// Whether the current message has come as a whole.
  bool is_complete() const { return reader_.is_complete(); }
  bool is_broken() const { return reader_.is_broken(); }

  /// Whether a final response is over and the connection can carry another request.
  bool can_continue() const {
    if (reader_.head().status < 200) return false;
    return reader_.is_complete() && reader_.head().keeps_alive && unparsed_.empty();
  }

 private:
  std::shared_ptr<Connection> connection_;
  http::Reader reader_;
  std::string unparsed_;  // has come, but does not belong to what was asked for so far
  std::string current_;   // the same, while it is being used
};

}  // namespace octet::service
