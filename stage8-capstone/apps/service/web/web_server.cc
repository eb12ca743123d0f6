#include "stage8-capstone/apps/service/web/web_server.h"

#include <algorithm>
#include <chrono>
#include <exception>
#include <iterator>
#include <nlohmann/json.hpp>
#include <utility>

#include "stage8-capstone/apps/service/stages/crashes.h"
#include "stage8-capstone/apps/service/stages/probes.h"
#include "stage8-capstone/apps/service/web/error_page.h"
#include "stage8-capstone/apps/service/web/fields.h"
#include "stage8-capstone/apps/service/web/probe_request.h"

namespace octet::service::app {

WebServer::WebServer(asio::io_context& io, const std::string& name,
                     const asio::ip::tcp::endpoint& at, const net::Address& collector,
                     Handler handler, std::function<Metrics()> extra_metrics)
    : name_(name),
      handler_(std::move(handler)),
      extra_metrics_(std::move(extra_metrics)),
      durations_(histogram_part.is_written() ? make_histogram() : nullptr),
      tracer_(io, name, collector),
      server_(io, at, crashing_on_bugs(std::bind_front(&WebServer::answer, this))) {}

asio::awaitable<http::Response> WebServer::answer(const http::Request& request) {
  if (request.target == "/health") co_return http::Response();
  if (request.target == "/metrics") co_return metrics();

  const Clock::time_point begin = Clock::now();
  const CallContext context(tracer_, request);
  http::Response response = co_await handle(request, context);

  // A path that we don't serve would be a new operation to a tracing system.
  SpanRecord span = context.span;
  if (response.status == 404) span.name = request.method;
  tracer_.finish(std::move(span), response.status >= 500);
  if (!is_probe(request)) count(Clock::now() - begin, response.status);
  add_trace_headers(response, context.span);
  co_return with_error_page(request, std::move(response));
}

void WebServer::count(Clock::duration duration, unsigned status) {
  ++requests_;
  if (status >= 500) ++errors_;
  sum_ += duration;
  if (durations_) durations_->add(duration);
}

http::Response WebServer::metrics() const {
  const auto seconds = [](std::chrono::duration<double> time) { return time.count(); };

  prometheus::ClientMetric durations;
  durations.label = {{"server", name_}};
  durations.summary = {.sample_count = requests_, .sample_sum = seconds(sum_), .quantile = {}};
  if (durations_) {
    durations.summary.quantile = {{0.5, seconds(durations_->percentile(50))},
                                  {0.99, seconds(durations_->percentile(99))}};
  }

  Metrics all = {
      counter("octet_requests_total", "Requests handled by this server.", name_,
              static_cast<double>(requests_)),
      counter("octet_errors_total", "Requests with a status of 500 or more.", name_,
              static_cast<double>(errors_)),
      {"octet_duration_seconds", "Request latency.", prometheus::MetricType::Summary, {durations}}};
  if (extra_metrics_) std::ranges::move(extra_metrics_(), std::back_inserter(all));

  return metrics_page(all);
}

void WebServer::add_trace_headers(http::Response& response, const SpanRecord& span) const {
  const std::string others = passed_header(response);
  std::erase_if(response.headers, [](const auto& header) { return header.first == "Passed"; });
  response.headers.emplace_back("Passed", others.empty() ? name_ : name_ + ", " + others);
  if (!span.span.trace_id.empty()) response.headers.emplace_back("Trace", span.span.trace_id);
}

asio::awaitable<http::Response> WebServer::handle(const http::Request& request,
                                                  const CallContext& context) {
  try {
    co_return co_await handler_(request, context);
  } catch (const BadRequest& error) {
    co_return error_response(error.what(), 400);
  } catch (const std::exception& error) {
    crash_if_from_solution(error);
    co_return error_response(error.what(), 503);
  }
}

http::Server::Handler crashing_on_bugs(http::Server::Handler handler) {
  return [inner =
              std::move(handler)](const http::Request& request) -> asio::awaitable<http::Response> {
    try {
      co_return co_await inner(request);
    } catch (const std::exception& error) {
      crash_if_from_solution(error);
      throw;
    }
  };
}

http::Response error_response(const std::string& reason, unsigned status) {
  return json_response({{"error", reason}}, status);
}

http::Response html_response(std::string_view page) {
  return {.headers = {{"Content-Type", "text/html; charset=utf-8"}}, .body = std::string(page)};
}

http::Response json_response(const nlohmann::json& value, unsigned status) {
  return {.status = status,
          .headers = {{"Content-Type", "application/json"}},
          .body = value.dump(-1, ' ', /*ensure_ascii=*/false,
                             nlohmann::json::error_handler_t::replace)};
}

std::string passed_header(const http::Response& response) {
  return find_header(response.headers, "Passed").value_or("");
}

}  // namespace octet::service::app
