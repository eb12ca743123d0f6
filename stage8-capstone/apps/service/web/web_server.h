#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "runtime/http/server.h"
#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/service/metrics/metrics.h"
#include "stage8-capstone/apps/service/web/call_context.h"

namespace octet::service::app {

/// What all HTTP servers of the service have in common: GET /health and /metrics, a span and a
/// deadline for each request, and two headers in each response:
///
///     Passed: frontend-1, gateway-2            the servers that the request has passed
///     Trace: 0af7651916cd43dd8448eb211c80319c
class WebServer {
 public:
  /// If a handler throws, the client receives the message with status 400 for BadRequest and 503
  /// otherwise. However, an exception from the student's code ends the process.
  using Handler =
      std::function<asio::awaitable<http::Response>(const http::Request&, const CallContext&)>;

  /// Starts listening immediately, or throws std::system_error if that fails. The result of
  /// `extra_metrics` is appended to GET /metrics.
  WebServer(asio::io_context& io, const std::string& name, const asio::ip::tcp::endpoint& at,
            const net::Address& collector, Handler handler,
            std::function<Metrics()> extra_metrics = {});

  std::uint16_t port() const { return server_.port(); }
  http::Server& http() { return server_; }

 private:
  asio::awaitable<http::Response> answer(const http::Request& request);
  asio::awaitable<http::Response> handle(const http::Request& request, const CallContext& context);
  void count(Clock::duration duration, unsigned status);
  http::Response metrics() const;
  void add_trace_headers(http::Response& response, const SpanRecord& span) const;

  std::string name_;
  Handler handler_;
  std::function<Metrics()> extra_metrics_;
  std::uint64_t requests_ = 0;
  std::uint64_t errors_ = 0;
  Clock::duration sum_ = {};                 // total duration of all requests
  std::unique_ptr<AnyHistogram> durations_;  // null if part 8i is unimplemented
  Tracer tracer_;
  http::Server server_;
};

/// Wraps a handler so that an exception from the student's code ends the process (crashes.h),
/// rather than becoming a response with status 500.
http::Server::Handler crashing_on_bugs(http::Server::Handler handler);

http::Response html_response(std::string_view page);
http::Response json_response(const nlohmann::json& value, unsigned status = 200);
http::Response error_response(const std::string& reason, unsigned status);

/// Returns the Passed header, which lists the servers that produced the response.
std::string passed_header(const http::Response& response);

}  // namespace octet::service::app
