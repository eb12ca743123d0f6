#pragma once

#include <string>

#include "stage8-capstone/apps/service/web/fields.h"

namespace octet::service::app {

/// The two headers of W3C Trace Context, each empty if it is absent.
struct TraceContext {
  std::string traceparent;
  std::string tracestate;  // belongs to other tracing systems, so we only pass it on
};

/// Joins a request's tracestate headers, and keeps the entries that fit into 512 characters.
std::string tracestate_of(const HeaderList& headers);

/// Adds the context to an outgoing request, unless it has no traceparent.
void add_trace_context(HeaderList& headers, const TraceContext& context);

}  // namespace octet::service::app
