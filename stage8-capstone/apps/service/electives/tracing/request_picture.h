#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <vector>

#include "stage8-capstone/apps/service/electives/tracing/span_record.h"

namespace octet::service::app {

struct RequestSummary {
  std::string name;  // "GET /seats"
  std::chrono::nanoseconds duration = {};
  std::size_t failures = 0;  // failed spans that have no failed child
};

/// Summarizes a trace, which must contain at least one span.
RequestSummary summary_of(const std::vector<SpanRecord>& trace);

/// Draws a nonempty trace as a space-time diagram in SVG, with one line per server and time running
/// downward.
std::string request_picture(std::vector<SpanRecord> trace);

}  // namespace octet::service::app
