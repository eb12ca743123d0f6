#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <map>
#include <optional>
#include <random>
#include <string>

#include "runtime/http/client.h"
#include "stage8-capstone/api/proxy.h"
#include "stage8-capstone/apps/service/electives/tracing/root_spans.h"
#include "stage8-capstone/apps/service/electives/tracing/span_record.h"

namespace octet::service::app {

/// Records a server's spans (part 8i) and exports them in the background, dropping them if the
/// collector is unavailable.
class Tracer {
 public:
  Tracer(asio::io_context& io, std::string server, const net::Address& collector);

  /// Starts a span, where `parent` is the incoming traceparent header and `callee` is the server
  /// being called, if any.
  SpanRecord begin(std::string name, const std::optional<std::string>& parent,
                   std::string callee = {});

  /// Records the span, using the current time as its end.
  void finish(SpanRecord span, bool has_failed);

  /// Records a balancer's attempt that has just finished.
  void finish(const Attempt& attempt, std::string callee);

  /// Records the span with which a balancer has started a trace.
  void finish(const RootSpans::Root& root);

 private:
  void record(SpanRecord span);
  asio::awaitable<void> send();

  asio::io_context& io_;
  std::string server_;
  http::Client collector_;
  bool is_enabled_;
  std::mt19937_64 random_{std::random_device()()};
  std::multimap<std::string, SpanRecord> finished_;  // unsent spans, by trace id
  bool is_sending_ = false;
};

/// Returns the traceparent header for a request within `span`, or nullopt if part 8i is
/// unimplemented.
std::optional<std::string> traceparent_of(const SpanRecord& span);

}  // namespace octet::service::app
