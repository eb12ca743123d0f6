#include "stage8-capstone/apps/service/electives/tracing/otlp.h"

#include <cstdint>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "runtime/http/json.h"
#include "runtime/text/untrusted_text.h"

namespace octet::service::app {
namespace {

using Json = nlohmann::json;
using Time = std::chrono::system_clock::time_point;

// Enum values defined by OTLP.
constexpr int kind_server = 2;
constexpr int kind_client = 3;
constexpr int status_error = 2;

/// OTLP encodes 64-bit integers as strings, because JavaScript would round them.
std::string nanoseconds_of(Time time) {
  return std::to_string(std::chrono::nanoseconds(time.time_since_epoch()).count());
}

/// Parses a timestamp, which OTLP allows to be either a string or a number.
Time time_of(const Json& value) {
  const std::int64_t count =
      value.is_string() ? std::stoll(value.get<std::string>()) : value.get<std::int64_t>();
  return Time(std::chrono::nanoseconds(count));
}

Json attributes(const char* key, const std::string& value) {
  if (value.empty()) return Json::array();
  return Json::array({{{"key", key}, {"value", {{"stringValue", value}}}}});
}

/// Returns a field truncated and sanitized for display, or an empty string if it is missing.
std::string text(const Json& owner, const char* name) {
  constexpr std::size_t max_text_bytes = 200;
  return printable(owner.value(name, "").substr(0, max_text_bytes));
}

/// Returns a repeated field, which a sender omits if it is empty.
const Json& list_of(const Json& owner, const char* name) {
  static const Json none = Json::array();
  if (!owner.is_object())
    throw std::invalid_argument("expected an object around " + std::string(name));
  return owner.contains(name) ? owner.at(name) : none;
}

/// Returns an attribute of a span or resource, or an empty string if it is missing.
std::string attribute(const Json& owner, const char* key) {
  for (const Json& each : list_of(owner, "attributes")) {
    if (each.at("key") == key) return text(each.at("value"), "stringValue");
  }
  return {};
}

Json json_of(const SpanRecord& record) {
  return {{"traceId", record.span.trace_id},
          {"spanId", record.span.span_id},
          {"parentSpanId", record.span.parent_id},
          {"name", record.name},
          {"kind", record.callee.empty() ? kind_server : kind_client},
          {"startTimeUnixNano", nanoseconds_of(record.begin)},
          {"endTimeUnixNano", nanoseconds_of(record.end)},
          {"attributes", attributes("peer.service", record.callee)},
          {"status", {{"code", record.has_failed ? status_error : 0}}}};
}

SpanRecord record_of(const std::string& server, const Json& span) {
  return {.server = server,
          .name = text(span, "name"),
          .callee = attribute(span, "peer.service"),
          .span = {.trace_id = text(span, "traceId"),
                   .span_id = text(span, "spanId"),
                   .parent_id = text(span, "parentSpanId")},
          .begin = time_of(span.at("startTimeUnixNano")),
          .end = time_of(span.at("endTimeUnixNano")),
          .has_failed = span.value("status", Json::object()).value("code", 0) == status_error};
}

}  // namespace

std::string write_otlp(const std::string& server, const std::vector<SpanRecord>& spans) {
  Json list = Json::array();
  for (const SpanRecord& record : spans) list.push_back(json_of(record));

  const Json scope = {{"scope", {{"name", "octet"}}}, {"spans", list}};
  const Json resource = {{"resource", {{"attributes", attributes("service.name", server)}}},
                         {"scopeSpans", Json::array({scope})}};
  const Json request = {{"resourceSpans", Json::array({resource})}};
  return request.dump(-1, ' ', /*ensure_ascii=*/false, Json::error_handler_t::replace);
}

std::vector<SpanRecord> read_otlp(const std::string& request) {
  std::vector<SpanRecord> records;
  const Json all = http::parse_untrusted_json(request);
  for (const Json& resource : list_of(all, "resourceSpans")) {
    const std::string server =
        attribute(resource.value("resource", Json::object()), "service.name");
    for (const Json& scope : list_of(resource, "scopeSpans")) {
      for (const Json& span : list_of(scope, "spans")) records.push_back(record_of(server, span));
    }
  }
  return records;
}

}  // namespace octet::service::app
