#pragma once

#include <asio/awaitable.hpp>
#include <memory>
#include <string>
#include <string_view>

#include "echo/connection.h"
#include "runtime/http/reader.h"

namespace octet::service {

using sockets::Connection;

/// Suspends until canceled, typically by the completion of a racing coroutine.
asio::awaitable<void> until_cancelled();

/// Returns whether the connection has failed or was closed locally.
bool is_gone(const Connection& connection);

/// Reads a sequence of HTTP messages from one connection.
class MessageReader {
 public:
  MessageReader(std::shared_ptr<Connection> connection, http::Kind kind);

  /// Waits for the head of the next message, which remains valid until the next call, or returns
  /// null if the connection closes first or the input is malformed. Set `has_no_body` when
  /// expecting the response to a HEAD request.
  asio::awaitable<const http::Head*> next(bool has_no_body = false);
  const http::Head& head() const { return reader_.head(); }

  /// Waits for the next raw bytes of the body, which remain valid until the next co_await. Returns
  /// an empty view at the end of the body or if the connection fails.
  asio::awaitable<std::string_view> body();

  bool is_head_too_long() const { return reader_.is_head_too_long(); }

  /// Whether the current message has been received in full.
  bool is_complete() const { return reader_.is_complete(); }
  bool is_broken() const { return reader_.is_broken(); }

  /// Whether a final response is complete and the connection can be reused.
  bool can_continue() const {
    if (reader_.head().status < 200) return false;
    return reader_.is_complete() && reader_.head().keeps_alive && unparsed_.empty();
  }

 private:
  std::shared_ptr<Connection> connection_;
  http::Reader reader_;
  std::string unparsed_;  // bytes received but not yet parsed
  std::string current_;   // owns the bytes taken from unparsed_ while they are in use
};

}  // namespace octet::service
