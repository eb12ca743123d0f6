#pragma once

#include <string>

#include "runtime/clock.h"
#include "runtime/http/message.h"
#include "stage8-capstone/apps/service/electives/tracing/trace_context.h"
#include "stage8-capstone/apps/service/electives/tracing/tracer.h"

namespace octet::service::app {

/// Propagates an incoming request's trace (part 8i) and deadline (part 8c) to the calls made on its
/// behalf.
struct CallContext {
  CallContext(Tracer& server_tracer, const http::Request& request);

  /// Starts a child span for a call to another server.
  SpanRecord begin_span(std::string what, std::string server) const;

  /// Returns the context that makes a remote span a child of `parent`.
  TraceContext trace_context(const SpanRecord& parent) const;

  /// Adds the trace and deadline headers for the next tier, returning false if the deadline has
  /// passed.
  bool inject_headers(http::Request& outgoing, const SpanRecord& call_span) const;

  Tracer& tracer;
  SpanRecord span;
  std::string tracestate;  // empty unless `span` continues the request's trace
  Clock::time_point deadline;
};

}  // namespace octet::service::app
