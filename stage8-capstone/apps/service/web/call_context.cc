#include "stage8-capstone/apps/service/web/call_context.h"

#include <chrono>
#include <utility>

#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/service/stages/probes.h"
#include "stage8-capstone/apps/service/web/fields.h"

namespace octet::service::app {
namespace {

constexpr Clock::duration max_time = std::chrono::seconds(10);

bool has_deadlines() {
  static const bool is_written = deadline_part.is_written();
  return is_written;
}

Clock::time_point deadline_of(const http::Request& request) {
  const Clock::time_point now = Clock::now();
  if (!has_deadlines()) return now + max_time;
  return call_deadline_of(find_header(request.headers, time_left_header), max_time, now);
}

/// Tracing systems group spans by name, so it must not contain the query.
std::string span_name_of(const http::Request& request) {
  return request.method + " " + std::string(split_target(request.target).first);
}

}  // namespace

CallContext::CallContext(Tracer& server_tracer, const http::Request& request)
    : tracer(server_tracer),
      span(tracer.begin(span_name_of(request), find_header(request.headers, "traceparent"))),
      tracestate(span.span.parent_id.empty() ? "" : tracestate_of(request.headers)),
      deadline(deadline_of(request)) {}

SpanRecord CallContext::begin_span(std::string what, std::string server) const {
  return tracer.begin(std::move(what), traceparent_of(span), std::move(server));
}

TraceContext CallContext::trace_context(const SpanRecord& parent) const {
  return {.traceparent = traceparent_of(parent).value_or(""), .tracestate = tracestate};
}

bool CallContext::inject_headers(http::Request& outgoing, const SpanRecord& call_span) const {
  add_trace_context(outgoing.headers, trace_context(call_span));

  if (!has_deadlines()) return true;
  const auto left = call_time_left(deadline, Clock::now());
  if (left) outgoing.headers.emplace_back(time_left_header, *left);
  return left.has_value();
}

}  // namespace octet::service::app
