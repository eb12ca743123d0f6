#pragma once

#include <cstdint>

#include "stage8-capstone/apps/postgres/client_connection.h"
#include "stage8-capstone/apps/postgres/server_connection.h"

namespace octet::service::app::postgres {

enum class RelayStatus : std::uint8_t {
  complete,        // the client received a response, possibly an error
  in_transaction,  // like complete, but a transaction is still open
  refused,         // the server returned an error, which we withheld from the client
  server_lost,     // the server disconnected before we sent anything to the client
  interrupted,     // the server disconnected, and may have executed the request
  client_lost,     // the client disconnected or was left with a partial message
};

/// Forwards a request to `server` and relays the response, closing the server connection on
/// failure. If `may_refuse` is set, we withhold a response with an error in its first MiB, so that
/// the caller can try another server, unless the client caused the error by canceling.
Task<RelayStatus> relay(ClientConnection& client, Batch& request, ServerConnection& server,
                        bool may_refuse);

}  // namespace octet::service::app::postgres
