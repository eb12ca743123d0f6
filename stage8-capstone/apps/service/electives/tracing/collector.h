#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/http/client.h"
#include "runtime/http/message.h"
#include "stage8-capstone/apps/service/electives/tracing/span_record.h"

namespace octet::service::app {

/// Keeps the latest traces and shows them:
///
///     POST /v1/traces   takes the spans of a server as JSON, which gzip may compress
///     GET /traces       the slowest traces, those with a failed attempt, and the latest
///     GET /trace/ID     a picture of one request
class Collector {
 public:
  /// `name_of` maps a server's address to its name.
  Collector(asio::io_context& io, std::function<std::string(const std::string& address)> name_of);

  /// Sends a copy of all spans to another collector, such as Jaeger.
  void copy_to(const net::Address& other) { mirror_.emplace(io_, other); }

  /// Returns nullopt if the request is not for one of the collector's routes.
  std::optional<http::Response> answer(const http::Request& request);

 private:
  http::Response ingest(const http::Request& request);
  void store(SpanRecord span);
  http::Response list() const;
  http::Response show(const std::string& trace) const;

  asio::io_context& io_;
  std::function<std::string(const std::string&)> name_of_;
  std::optional<http::Client> mirror_;
  std::map<std::string, std::vector<SpanRecord>> traces_;
  std::deque<std::string> order_;  // trace ids, oldest first
  std::size_t bytes_ = 0;          // total size of the stored spans
};

}  // namespace octet::service::app
