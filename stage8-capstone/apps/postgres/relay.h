#pragma once

#include <cstdint>

#include "stage8-capstone/apps/postgres/link.h"
#include "stage8-capstone/apps/postgres/peer.h"

namespace octet::service::demo::postgres {

/// How a request has ended.
enum class End : std::uint8_t {
  complete,        // the client has an answer, maybe an error
  in_transaction,  // likewise, and the next request belongs to the same transaction
  refused,         // the server cannot answer this, and the client has heard nothing
  gone,            // likewise, because the server has left
  over,            // the client has left, or has a half of a message
};

/// Passes a request to a server, and the server's answer to the client. Closes the connection to
/// the server if it breaks. If `may_refuse`, an answer that begins with an error is not passed on,
/// unless the client has caused the error by cancelling the request.
Task<End> relay(Peer& client, Batch& request, Link& server, bool may_refuse);

}  // namespace octet::service::demo::postgres
