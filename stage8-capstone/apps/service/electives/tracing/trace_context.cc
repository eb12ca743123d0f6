#include "stage8-capstone/apps/service/electives/tracing/trace_context.h"

#include "runtime/http/reader.h"

namespace octet::service::app {

std::string tracestate_of(const HeaderList& headers) {
  constexpr std::size_t max_size = 512;  // what the specification asks us to propagate

  std::string state;
  for (const auto& [name, value] : headers) {
    if (!http::is_same(name, "tracestate") || value.empty()) continue;
    state += state.empty() ? value : "," + value;
  }
  if (state.size() <= max_size) return state;

  const std::size_t last_comma = state.rfind(',', max_size);
  return last_comma == std::string::npos ? "" : state.substr(0, last_comma);
}

void add_trace_context(HeaderList& headers, const TraceContext& context) {
  if (context.traceparent.empty()) return;
  headers.emplace_back("traceparent", context.traceparent);
  if (!context.tracestate.empty()) headers.emplace_back("tracestate", context.tracestate);
}

}  // namespace octet::service::app
