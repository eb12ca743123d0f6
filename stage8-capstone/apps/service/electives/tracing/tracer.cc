#include "stage8-capstone/apps/service/electives/tracing/tracer.h"

#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <iterator>
#include <utility>
#include <vector>

#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/electives/tracing/otlp.h"
#include "stage8-capstone/apps/service/stages/probes.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;

constexpr Clock::duration send_interval = 500ms;
constexpr std::size_t max_finished = 50;  // spans per send_interval

std::chrono::system_clock::time_point system_time_of(Clock::time_point time) {
  return std::chrono::system_clock::now() - (Clock::now() - time);
}

http::Request batch_of(const std::string& server, std::multimap<std::string, SpanRecord> finished) {
  std::vector<SpanRecord> spans;
  for (auto& [trace, span] : finished) spans.push_back(std::move(span));
  return {.method = "POST",
          .target = "/v1/traces",
          .headers = {{"Content-Type", "application/json"}},
          .body = write_otlp(server, spans)};
}

}  // namespace

Tracer::Tracer(asio::io_context& io, std::string server, const net::Address& collector)
    : io_(io),
      server_(std::move(server)),
      collector_(io, collector),
      is_enabled_(tracing_part.is_written()) {}

SpanRecord Tracer::begin(std::string name, const std::optional<std::string>& parent,
                         std::string callee) {
  SpanRecord record{.server = server_,
                    .name = std::move(name),
                    .callee = std::move(callee),
                    .begin = std::chrono::system_clock::now()};
  if (is_enabled_) record.span = call_begin_span(parent, random_());
  return record;
}

void Tracer::finish(SpanRecord span, bool has_failed) {
  span.end = std::chrono::system_clock::now();
  span.has_failed = has_failed;
  record(std::move(span));
}

void Tracer::finish(const Attempt& attempt, std::string callee) {
  record({.server = server_,
          .name = "attempt",
          .callee = std::move(callee),
          .span = attempt.span,
          .begin = system_time_of(attempt.begin),
          .end = system_time_of(attempt.end),
          .has_failed = attempt.outcome != Outcome::success});
}

void Tracer::finish(const RootSpans::Root& root) {
  record({.server = server_,
          .name = root_span_name,
          .span = root.span,
          .begin = system_time_of(root.begin),
          .end = system_time_of(root.end),
          .has_failed = root.has_failed});
}

/// When there are too many spans, we keep the smallest trace ids, so that all servers tend to
/// sample the same traces and those traces are complete.
void Tracer::record(SpanRecord span) {
  if (!is_enabled_ || !span.span.is_sampled) return;

  std::string trace = span.span.trace_id;
  finished_.emplace(std::move(trace), std::move(span));
  if (finished_.size() > max_finished) finished_.erase(std::prev(finished_.end()));

  if (!std::exchange(is_sending_, true)) asio::co_spawn(io_, send(), asio::detached);
}

asio::awaitable<void> Tracer::send() {
  while (!finished_.empty()) {
    co_await wait_for(send_interval);
    const http::Request batch = batch_of(server_, std::exchange(finished_, {}));
    co_await collector_.ask(batch, 1s);
  }
  is_sending_ = false;
}

std::optional<std::string> traceparent_of(const SpanRecord& span) {
  if (span.span.trace_id.empty()) return std::nullopt;
  return call_traceparent(span.span);
}

}  // namespace octet::service::app
