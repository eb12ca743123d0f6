#include "stage8-capstone/apps/service/electives/tracing/collector.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <exception>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string_view>
#include <utility>

#include "runtime/http/reader.h"
#include "stage8-capstone/apps/service/electives/tracing/gzip.h"
#include "stage8-capstone/apps/service/electives/tracing/otlp.h"
#include "stage8-capstone/apps/service/electives/tracing/request_picture.h"
#include "stage8-capstone/apps/service/web/fields.h"
#include "stage8-capstone/apps/service/web/templates.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t max_traces = 2'000;
constexpr std::size_t max_spans = 100;                   // per trace
constexpr std::size_t max_bytes = 32 << 20;              // across all traces
constexpr std::size_t max_decompressed_bytes = 4 << 20;  // per request
constexpr std::size_t max_shown = 20;

struct Row {
  std::string id;
  RequestSummary summary;
};

nlohmann::json table(std::string_view title, const std::vector<Row>& rows) {
  nlohmann::json shown;
  for (std::size_t i = 0; i < std::min(rows.size(), max_shown); ++i) {
    const auto& [id, summary] = rows[i];
    const std::chrono::duration<double, std::milli> duration = summary.duration;
    shown.push_back({{"duration", fmt::format("{:.1f}", duration.count())},
                     {"id", id},
                     {"name", summary.name},
                     {"failures", summary.failures}});
  }
  return {{"title", title}, {"rows", shown}};
}

std::size_t bytes_of(const SpanRecord& record) {
  return sizeof record + record.server.size() + record.name.size() + record.callee.size() +
         record.span.trace_id.size() + record.span.span_id.size() + record.span.parent_id.size();
}

/// OTLP describes a failure with a Status message.
http::Response otlp_failure(unsigned status, const std::string& message) {
  return json_response({{"message", message}}, status);
}

asio::awaitable<void> send_copy(http::Client& other, std::string spans) {
  http::Request request{.method = "POST", .target = "/v1/traces", .body = std::move(spans)};
  request.headers.emplace_back("Content-Type", "application/json");
  co_await other.ask(request, 1s);
}

}  // namespace

Collector::Collector(asio::io_context& io, std::function<std::string(const std::string&)> name_of)
    : io_(io), name_of_(std::move(name_of)) {}

std::optional<http::Response> Collector::answer(const http::Request& request) {
  constexpr std::string_view picture = "/trace/";
  if (request.target == "/v1/traces" && request.method == "POST") return ingest(request);
  if (request.target == "/traces") return list();
  if (request.target.starts_with(picture)) return show(request.target.substr(picture.size()));
  return std::nullopt;
}

http::Response Collector::ingest(const http::Request& request) {
  const std::string type = find_header(request.headers, "Content-Type").value_or("");
  if (type.starts_with("application/x-protobuf")) {
    return otlp_failure(415, "this collector reads only JSON; use the protocol http/json");
  }

  const std::string coding = find_header(request.headers, "Content-Encoding").value_or("identity");
  const bool is_gzip = http::is_same(coding, "gzip");
  if (!is_gzip && !http::is_same(coding, "identity")) {
    return otlp_failure(415, "the only supported compression is gzip");
  }

  std::string spans;
  try {
    spans = is_gzip ? gunzip(request.body, max_decompressed_bytes) : request.body;
    for (SpanRecord& span : read_otlp(spans)) store(std::move(span));
  } catch (const std::length_error& error) {
    return otlp_failure(413, error.what());
  } catch (const std::exception& error) {
    return otlp_failure(400, error.what());
  }

  if (mirror_) asio::co_spawn(io_, send_copy(*mirror_, spans), asio::detached);
  return {.headers = {{"Content-Type", "application/json"}}, .body = "{}"};
}

void Collector::store(SpanRecord span) {
  const std::string id = span.span.trace_id;
  const auto [trace, is_new] = traces_.try_emplace(id);
  if (is_new) order_.push_back(id);
  if (trace->second.size() == max_spans) return;

  bytes_ += bytes_of(trace->second.emplace_back(std::move(span)));

  while (order_.size() > max_traces || bytes_ > max_bytes) {
    const auto oldest = traces_.extract(order_.front());
    for (const SpanRecord& each : oldest.mapped()) bytes_ -= bytes_of(each);
    order_.pop_front();
  }
}

http::Response Collector::list() const {
  std::vector<Row> latest;
  for (auto id = order_.rbegin(); id != order_.rend(); ++id) {
    latest.push_back({*id, summary_of(traces_.at(*id))});
  }

  std::vector<Row> slowest = latest;
  std::ranges::stable_sort(slowest, std::ranges::greater(),
                           [](const Row& row) { return row.summary.duration; });

  std::vector<Row> failed = latest;
  std::erase_if(failed, [](const Row& row) { return row.summary.failures == 0; });

  nlohmann::json tables;
  if (!latest.empty()) {
    tables = {table("The slowest", slowest), table("With a failure", failed),
              table("The latest", latest)};
  }
  return {.headers = {{"Content-Type", "text/html; charset=utf-8"}},
          .body = templates.render("traces.html", {{"tables", tables}})};
}

http::Response Collector::show(const std::string& trace) const {
  const auto found = traces_.find(trace);
  if (found == traces_.end()) {
    return {.status = 404,
            .body =
                "there is no such trace; it arrives about half a second after the request, and "
                "under high load only a sample is kept\n"};
  }

  std::vector<SpanRecord> spans = found->second;
  for (SpanRecord& span : spans) span.callee = name_of_(span.callee);
  return {.headers = {{"Content-Type", "image/svg+xml"}}, .body = request_picture(spans)};
}

}  // namespace octet::service::app
