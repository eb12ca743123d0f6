#pragma once

#include <cstdint>
#include <string>

#include "runtime/http/message.h"
#include "stage8-capstone/apps/service/web/fields.h"

/// Marks the requests of the dashboard's VisitorProbe. Servers handle them like any other, but
/// leave them out of their rates, views and traces.
namespace octet::service::app {

/// The proxy of part 8d reports only this about a request.
inline constexpr const char* probe_trace_id = "00000000000000000000000000000002";

inline HeaderList probe_headers(std::uint32_t number) {
  const std::string unsampled = "00-" + std::string(probe_trace_id) + "-0000000000000001-00";
  return {{"Client", "probe-" + std::to_string(number)}, {"traceparent", unsampled}};
}

inline bool is_probe(const http::Request& request) {
  return find_header(request.headers, "Client").value_or("").starts_with("probe-");
}

}  // namespace octet::service::app
