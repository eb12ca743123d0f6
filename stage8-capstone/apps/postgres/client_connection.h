#pragma once

#include <string>
#include <string_view>

#include "stage8-capstone/apps/postgres/stream.h"
#include "stage8-capstone/apps/postgres/wire.h"

namespace octet::service::demo::postgres {

/// A client of the balancer.
class ClientConnection : public Stream {
 public:
  explicit ClientConnection(Socket socket);

  /// Refuses to encrypt the connection. Returns the message with which the client then begins a
  /// session, or cancels a statement of another one. Empty if this is no client of version 3.
  Task<std::string> handshake();

  /// Whether the client has ended its side of the connection. It may have sent something before.
  bool has_disconnected();

  /// Tells the client what went wrong. It can send its next request. False if it has left.
  Task<bool> fail(std::string_view code, std::string_view text);
};

}  // namespace octet::service::demo::postgres
