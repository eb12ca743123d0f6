#pragma once

#include <asio/awaitable.hpp>
#include <string>
#include <vector>

#include "message_reader.h"
#include "pool.h"
#include "stage8-capstone/api/proxy.h"
#include "stage8-capstone/api/retries.h"

namespace octet::service {

/// State of one client request, shared by all attempts to serve it.
struct RequestContext {
  Connection& client;
  MessageReader& requests;  // positioned at this request
  const Client& downstream;
  bool needs_new_connection = false;
  FailedAttempt attempt;               // the latest attempt, as passed to retry()
  std::vector<NodeId> tried = {};      // upstreams already attempted
  std::string trace = {};              // traceparent header from which attempts get spans
  bool is_new_trace = false;           // the client sent no valid traceparent
  bool has_response = false;           // we have started relaying a response to the client
  Clock::duration response_time = {};  // latency of that response's head
};

enum class Result {
  answered,  // the client was sent a complete response
  closing,   // the client's connection must close, normally or because a message is incomplete
  stale,     // the upstream had closed the idle connection
  failed,    // no response arrived, or another attempt responded first
};

/// Forwards the client's request to `upstream` and relays the response, with the headers in
/// `overrides` replacing the client's.
asio::awaitable<Result> exchange(RequestContext& context, UpstreamConnection& upstream,
                                 const std::vector<http::Header>& overrides);

}  // namespace octet::service
