#pragma once

#include <chrono>
#include <string>

#include "stage8-capstone/api/observing.h"

namespace octet::service::app {

/// The name of a balancer's root span, since a proxy doesn't tell us what the request was for.
inline constexpr const char* root_span_name = "request";

/// A span with its timing and labels, representing either a server's own work or a call to another
/// server.
struct SpanRecord {
  std::string server;       // "frontend-2"
  std::string name;         // "GET /seats"
  std::string callee = {};  // name or address of the server called, if any
  Span span = {};
  std::chrono::system_clock::time_point begin = {};
  std::chrono::system_clock::time_point end = {};
  bool has_failed = false;

  std::chrono::nanoseconds duration() const { return end - begin; }
};

}  // namespace octet::service::app
