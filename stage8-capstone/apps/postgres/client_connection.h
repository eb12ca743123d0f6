#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "stage8-capstone/apps/postgres/stream.h"
#include "stage8-capstone/apps/postgres/wire.h"

namespace octet::service::app::postgres {

/// The balancer's connection to one client.
class ClientConnection : public Stream {
 public:
  explicit ClientConnection(Socket socket);

  /// Declines any request for encryption and returns the client's StartupMessage or CancelRequest,
  /// or an empty string if the client does not speak protocol version 3.
  Task<std::string> handshake();

  /// Returns the next request if it has arrived in full, leaving the caller to consume() the bytes.
  /// Requests are terminated by Query, Sync, FunctionCall, Terminate or Flush. Throws
  /// std::length_error if the request exceeds max_received_bytes.
  std::optional<Batch> next_request();

  /// Notes that the current request has failed. If it ended with Flush, the protocol requires us to
  /// discard everything before the next Sync.
  void on_error() { is_discarding_ = is_flushed_; }

  /// Whether the client has closed its side of the connection, even if unread data remains.
  bool has_disconnected();

  /// Sends an error, after which the client can continue with another request. Returns false if the
  /// client has disconnected.
  Task<bool> fail(std::string_view code, std::string_view text);

  /// Sends a fatal error and closes the connection.
  Task<void> hang_up(std::string_view code, std::string_view text);

 private:
  void check_size(const Batch& so_far);

  bool is_flushed_ = false;  // the current request ends with Flush
  bool is_discarding_ = false;
};

}  // namespace octet::service::app::postgres
