#pragma once

#include <string>
#include <vector>

#include "stage8-capstone/apps/service/electives/tracing/span_record.h"

/// The OpenTelemetry protocol, by which Jaeger and others receive spans: POST /v1/traces with an
/// ExportTraceServiceRequest in JSON.
namespace octet::service::app {

/// Encodes one server's spans as a request body.
std::string write_otlp(const std::string& server, const std::vector<SpanRecord>& spans);

/// Decodes a request body, sanitizing strings for display. Throws nlohmann::json::exception or
/// std::invalid_argument if the request is invalid.
std::vector<SpanRecord> read_otlp(const std::string& request);

}  // namespace octet::service::app
