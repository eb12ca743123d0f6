#pragma once

#include <asio/awaitable.hpp>
#include <string>
#include <vector>

#include "message_reader.h"
#include "pool.h"
#include "stage8-capstone/api/proxy.h"
#include "stage8-capstone/api/retries.h"

namespace octet::service {

/// A request of a client, and what has happened to it so far.
struct RequestContext {
  Connection& client;
  MessageReader& requests;  // the current one is meant
  const Client& downstream;
  bool needs_new_connection = false;
  FailedAttempt attempt;               // the latest one, should it fail
  std::vector<NodeId> tried = {};      // upstreams that have had it
  std::string trace = {};              // the traceparent that its attempts continue
  bool has_response = false;           // one has begun, so the client can get no other
  Clock::duration response_time = {};  // of that one
};

/// What became of an attempt.
enum class Result {
  answered,  // the client has a whole response
  closing,   // its connection must end: after this response, or because something is missing
  stale,     // the upstream had closed the idle connection
  failed,    // there is no response, or another attempt has already begun one
};

/// Passes the client's request to an upstream, and the response back. `overrides` headers replace
/// those of the client.
asio::awaitable<Result> exchange(RequestContext& context, UpstreamConnection& upstream,
                                 const std::vector<http::Header>& overrides);

}  // namespace octet::service
