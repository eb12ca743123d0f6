#include "forwarder.h"

#include <asio/experimental/awaitable_operators.hpp>
#include <asio/redirect_error.hpp>
#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>
#include <optional>
#include <string>
#include <utility>

#include "heads.h"
#include "runtime/http/fields.h"

namespace octet::service {
namespace {

using namespace asio::experimental::awaitable_operators;

std::optional<std::string> value_of(const http::Head& head, std::string_view name) {
  const std::string_view* const value = head.find(name);
  return value == nullptr ? std::nullopt : std::optional<std::string>(*value);
}

/// Classifies an attempt for health tracking, using the neutral client_error if the attempt was
/// abandoned.
Outcome outcome_of(const RequestContext& context, const Pool::Lease& upstream, Result result) {
  if (result == Result::failed && !context.has_response) return Outcome::failure;
  if (result == Result::failed || !context.has_response) return Outcome::client_error;
  const unsigned status = (*upstream).responses.head().status;
  // We don't penalize a host for shedding load, since ejecting it would overload the remaining
  // hosts.
  if (status == 503 && (*upstream).responses.head().find("Retry-After") != nullptr) {
    return Outcome::client_error;
  }
  if (status >= 500) return Outcome::failure;
  if (status >= 400) return Outcome::client_error;
  return Outcome::success;
}

std::string problem_of(const MessageReader& requests) {
  if (!requests.is_head_too_long()) return "malformed HTTP/1.1 request";
  return "the request's head exceeds the limit of " +
         std::to_string(http::Reader::default_max_head) + " bytes";
}

}  // namespace

Forwarder::Forwarder(asio::io_context& io, const ProxyConfig& config)
    : io_(io),
      response_timeout_(config.response_timeout),
      pool_(io, config),
      cluster_(io, config),
      retries_(make_retry_policy(config.retries, config.balancer.seed)),
      traces_(config.on_attempt != nullptr),
      stopped_(io, Clock::time_point::max()) {}

void Forwarder::set_upstreams(const std::vector<Upstream>& upstreams, Algorithm algorithm) {
  pool_.set_upstreams(upstreams);
  cluster_.set_upstreams(upstreams, algorithm);
}

void Forwarder::stop() {
  cluster_.stop();
  pool_.close();
  stopped_.expires_at(Clock::now());
}

asio::awaitable<void> Forwarder::serve(std::shared_ptr<Connection> client) {
  MessageReader requests(client, http::Kind::requests);
  const Client downstream = {client->peer().address().to_string(), client->peer().port()};

  bool has_response = false;
  while (co_await requests.next() != nullptr) {
    RequestContext context = begin(*client, requests, downstream);
    const Result result = co_await respond(context);
    has_response = context.has_response;
    if (result != Result::answered) break;
    has_response = false;
    co_await client->drain(Connection::high_watermark);  // backpressure for bodiless responses
  }

  if (requests.is_broken() && !has_response) {
    client->send(local_reply(requests.head(), 400, problem_of(requests)));
  }
}

RequestContext Forwarder::begin(Connection& client, MessageReader& requests,
                                const Client& downstream) {
  const http::Head& head = requests.head();
  const bool can_repeat = requests.is_complete() && is_idempotent(head.method);
  const Clock::time_point now = Clock::now();
  const auto deadline = call_deadline_of(value_of(head, time_left_header), response_timeout_, now);

  RequestContext context{.client = client,
                         .requests = requests,
                         .downstream = downstream,
                         .needs_new_connection = !can_repeat,
                         .attempt = {.is_idempotent = can_repeat, .deadline = deadline}};

  if (traces_) {
    const auto parent = value_of(head, "traceparent");
    const Span span = call_begin_span(parent, random_());
    // Continue the client's trace if it sent a valid one, and start our own otherwise.
    context.trace = span.parent_id.empty() ? call_traceparent(span) : *parent;
    context.is_new_trace = span.parent_id.empty();
  }

  retries_->begin(now);
  return context;
}

/// Tries upstreams until one responds, sending an error if the retry policy gives up or no host is
/// available.
asio::awaitable<Result> Forwarder::respond(RequestContext& context) {
  const http::Head& request = context.requests.head();
  if (max_forwards_of(request) == 0) {
    const unsigned status = http::last_hop_status(request.method);
    context.client.send(local_reply(request, status, "Max-Forwards ends the request at the proxy"));
    co_return Result::closing;
  }

  while (const auto host = cluster_.pick(context.downstream, context.tried)) {
    const Result result = co_await attempt_or_hedge(context, *host);
    if (result == Result::stale) continue;
    if (result != Result::failed) co_return result;

    const auto delay = retries_->retry(context.attempt, Clock::now());
    if (!delay) break;
    ++context.attempt.number;
    co_await pause_or_stop(*delay);
  }

  const bool is_late = !call_time_left(context.attempt.deadline, Clock::now());
  if (is_late) {
    context.client.send(local_reply(request, 504, "timed out waiting for an upstream"));
  } else if (context.attempt.was_sent) {
    context.client.send(local_reply(request, 502, "the upstream did not respond"));
  } else {
    context.client.send(local_reply(request, 503, "no server can take this request"));
  }
  co_return Result::closing;
}

/// Makes an attempt and, if it is slow and safe to repeat, hedges it with a second one (Dean and
/// Barroso 2013).
asio::awaitable<Result> Forwarder::attempt_or_hedge(RequestContext& context, NodeId host) {
  const auto hedge_delay = retries_->hedge_after();
  if (!hedge_delay || !context.attempt.is_idempotent) return attempt(context, host);
  return hedge(context, host, *hedge_delay);
}

asio::awaitable<Result> Forwarder::hedge(RequestContext& context, NodeId host,
                                         Clock::duration hedge_delay) {
  int in_flight = 0;
  const auto ended = co_await (race_attempt(context, host, in_flight) ||
                               backup_attempt(context, hedge_delay, in_flight));
  co_return ended.index() == 0 ? std::get<0>(ended) : std::get<1>(ended);
}

/// Runs one of the two racing attempts. Because returning cancels the other attempt, we don't
/// return a failure while the other is still in flight and might succeed.
asio::awaitable<Result> Forwarder::race_attempt(RequestContext& context, NodeId host,
                                                int& in_flight) {
  ++in_flight;
  const Result result = co_await attempt(context, host);
  --in_flight;
  const bool has_failed = result == Result::failed || result == Result::stale;
  if (has_failed && in_flight > 0) co_await until_cancelled();
  co_return result;
}

/// Sends the request to another upstream after `hedge_delay`, if the retry policy allows it.
asio::awaitable<Result> Forwarder::backup_attempt(RequestContext& context,
                                                  Clock::duration hedge_delay, int& in_flight) {
  const Clock::time_point begin = Clock::now();
  co_await pause(hedge_delay);

  if (context.has_response || cluster_.others(context.tried).empty()) co_await until_cancelled();
  const auto delay = retries_->retry(context.attempt, Clock::now());
  if (!delay) co_await until_cancelled();
  co_await pause(*delay);

  const auto host = cluster_.pick(context.downstream, context.tried);
  if (!host) co_await until_cancelled();
  ++context.attempt.number;  // counted only now, as the hedge can be canceled during the delay
  const Result result = co_await race_attempt(context, *host, in_flight);

  // Record the elapsed time as a lower bound on the first attempt's latency.
  if (context.has_response) retries_->responded(Clock::now() - begin);
  co_return result;
}

/// Makes one attempt at `host` and, if tracing is enabled, records it as a span.
asio::awaitable<Result> Forwarder::attempt(RequestContext& context, NodeId host) {
  const bool is_retry = !context.tried.empty();
  context.tried.push_back(host);
  std::vector<http::Header> overrides;

  Span span;
  if (traces_) span = call_begin_span(context.trace, random_());
  const std::string traceparent = traces_ ? call_traceparent(span) : "";
  if (traces_) overrides.push_back({.name = "traceparent", .value = traceparent});
  if (context.is_new_trace) overrides.push_back({.name = "tracestate", .value = ""});

  const auto max_forwards = max_forwards_of(context.requests.head());
  const std::string forwards_left = max_forwards ? std::to_string(*max_forwards - 1) : "";
  if (max_forwards) overrides.push_back({.name = "Max-Forwards", .value = forwards_left});

  Cluster::ActiveAttempt active(cluster_, host, is_retry, span);
  active.attempt.is_shed = pool_.is_overloaded(host, context.attempt.deadline);
  if (active.attempt.is_shed) co_return Result::failed;
  const Pool::Lease upstream = co_await pool_.acquire(
      host, context.client, context.needs_new_connection, context.attempt.deadline);

  const auto left = call_time_left(context.attempt.deadline, Clock::now());
  active.attempt.is_shed = !left && !upstream;
  if (!left) co_return Result::failed;
  overrides.push_back({.name = time_left_header, .value = *left});

  Result result = Result::failed;
  if (upstream && !context.has_response && !is_gone(context.client)) {
    context.attempt.was_sent = true;
    result = co_await exchange(context, *upstream, overrides);
  }

  const auto state = co_await asio::this_coro::cancellation_state;
  if (state.cancelled() != asio::cancellation_type::none) co_return result;
  if (result == Result::failed && is_gone(context.client)) co_return Result::closing;

  // Since an upstream can close an idle connection at any time, even while our request is in
  // transit, we resend the request on a new connection without blaming the upstream.
  const bool can_be_stale = upstream && (*upstream).is_reused && !context.needs_new_connection;
  const bool is_over = context.has_response || Clock::now() >= context.attempt.deadline;
  if (result == Result::failed && can_be_stale && !is_over) {
    context.needs_new_connection = true;
    std::erase(context.tried, host);
    co_return Result::stale;
  }

  active.attempt.outcome = outcome_of(context, upstream, result);
  if (result != Result::failed && context.has_response) {
    const unsigned status = (*upstream).responses.head().status;
    active.attempt.is_shed = status == 429 || status == 503;
  }
  if (active.attempt.outcome == Outcome::success) retries_->responded(context.response_time);
  co_return result;
}

asio::awaitable<void> Forwarder::pause(Clock::duration time) {
  Timer timer(io_, time);
  co_await timer.async_wait(asio::use_awaitable);
}

/// Like pause(), but returns early if the proxy stops.
asio::awaitable<void> Forwarder::pause_or_stop(Clock::duration time) {
  asio::error_code stopped;
  co_await (pause(time) || stopped_.async_wait(asio::redirect_error(asio::use_awaitable, stopped)));
}

}  // namespace octet::service
