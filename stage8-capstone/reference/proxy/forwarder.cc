#include "forwarder.h"

#include <asio/experimental/awaitable_operators.hpp>
#include <asio/redirect_error.hpp>
#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>
#include <optional>
#include <string>
#include <utility>

#include "heads.h"

namespace octet::service {
namespace {

using asio::experimental::awaitable_operators::operator||;

std::optional<std::string> value_of(const http::Head& head, std::string_view name) {
  const std::string_view* const value = head.find(name);
  return value == nullptr ? std::nullopt : std::optional<std::string>(*value);
}

/// What an attempt says about its upstream. An attempt that nobody waits for any more says nothing.
Outcome outcome_of(const Job& job, const Pool::Loan& upstream, Result result) {
  if (result == Result::failed && !job.has_response) return Outcome::failure;
  if (result == Result::failed || !job.has_response) return Outcome::client_error;
  const unsigned status = (*upstream).responses.head().status;
  return status >= 500   ? Outcome::failure
         : status >= 400 ? Outcome::client_error
                         : Outcome::success;
}

}  // namespace

Forwarder::Forwarder(asio::io_context& io, const ProxyConfig& config)
    : io_(io),
      response_timeout_(config.response_timeout),
      pool_(io, config),
      tier_(io, config),
      retries_(make_retry_policy(config.retries, config.balancer.seed)),
      traces_(config.on_attempt != nullptr),
      stopped_(io, Clock::time_point::max()) {}

void Forwarder::set_upstreams(const std::vector<Upstream>& upstreams, Algorithm algorithm) {
  pool_.set_upstreams(upstreams);
  tier_.set_upstreams(upstreams, algorithm);
}

void Forwarder::stop() {
  tier_.stop();
  pool_.close();
  stopped_.expires_at(Clock::now());
}

asio::awaitable<void> Forwarder::serve(std::shared_ptr<Connection> client) {
  Messages requests(client, http::Kind::requests);
  const Client who = {client->peer().address().to_string(), client->peer().port()};
  bool has_response = false;
  while (co_await requests.next() != nullptr) {
    Job job = begin(*client, requests, who);
    const Result result = co_await respond(job);
    has_response = job.has_response;
    if (result != Result::answered) break;
    has_response = false;
    co_await client->drain(Connection::enough_queued);  // responses without a body add up, too
  }
  if (requests.is_broken() && !has_response) {
    client->send(own_response(400, "this is no HTTP/1.1 request", true));
  }
}

Job Forwarder::begin(Connection& client, Messages& requests, const Client& who) {
  const http::Head& head = requests.head();
  const bool can_repeat = requests.is_complete() && is_idempotent(head.method);
  const Clock::time_point now = Clock::now();
  const auto deadline = call_deadline_of(value_of(head, time_left_header), response_timeout_, now);
  Job job{.client = client,
          .requests = requests,
          .who = who,
          .needs_new_connection = !can_repeat,
          .attempt = {.is_idempotent = can_repeat, .deadline = deadline}};
  if (traces_) {
    const auto parent = value_of(head, "traceparent");
    const Span span = call_begin_span(parent, random_());
    job.trace = span.parent_id.empty() ? call_traceparent(span) : *parent;
  }
  retries_->begin(now);
  return job;
}

/// Tries upstreams until one responds, or until another attempt could do harm.
asio::awaitable<Result> Forwarder::respond(Job& job) {
  while (const auto host = tier_.pick(job.who, job.tried)) {
    const Result result = co_await race(job, *host);
    if (result == Result::stale) continue;
    if (result != Result::failed) co_return result;
    const auto delay = retries_->retry(job.attempt, Clock::now());
    if (!delay) break;
    ++job.attempt.number;
    co_await pause_or_stop(*delay);
  }
  const bool is_late = Clock::now() >= job.attempt.deadline;
  job.client.send(is_late ? own_response(504, "the servers take too long", true)
                  : job.attempt.was_sent
                      ? own_response(502, "the server has not answered", true)
                      : own_response(503, "no server can take this request", true));
  co_return Result::closing;
}

/// Makes an attempt, and another one beside it if this one is slow (Dean and Barroso 2013).
asio::awaitable<Result> Forwarder::race(Job& job, NodeId host) {
  const auto patience = retries_->hedge_after();
  if (!patience || !job.attempt.is_idempotent) return attempt(job, host);
  return hedge(job, host, *patience);
}

asio::awaitable<Result> Forwarder::hedge(Job& job, NodeId host, Clock::duration patience) {
  int in_flight = 0;
  const auto ended = co_await (compete(job, host, in_flight) || second(job, patience, in_flight));
  co_return ended.index() == 0 ? std::get<0>(ended) : std::get<1>(ended);
}

/// Makes one of the two attempts. Its end cancels the other one. So if it fails, it ends only if
/// the other one is not in flight.
asio::awaitable<Result> Forwarder::compete(Job& job, NodeId host, int& in_flight) {
  ++in_flight;
  const Result result = co_await attempt(job, host);
  --in_flight;
  const bool has_failed = result == Result::failed || result == Result::stale;
  if (has_failed && in_flight > 0) co_await until_cancelled();
  co_return result;
}

/// Asks another upstream after this time.
asio::awaitable<Result> Forwarder::second(Job& job, Clock::duration patience, int& in_flight) {
  const Clock::time_point begin = Clock::now();
  co_await pause(patience);
  if (job.has_response || tier_.others(job.tried).empty()) co_await until_cancelled();
  const auto delay = retries_->retry(job.attempt, Clock::now());
  if (!delay) co_await until_cancelled();
  co_await pause(*delay);
  const auto host = tier_.pick(job.who, job.tried);
  if (!host) co_await until_cancelled();
  ++job.attempt.number;  // not earlier, because the first attempt may fail during the delay
  const Result result = co_await compete(job, *host, in_flight);
  // The first attempt needs even longer.
  if (job.has_response) retries_->responded(Clock::now() - begin);
  co_return result;
}

/// Makes one attempt, which is a span of the request's trace.
asio::awaitable<Result> Forwarder::attempt(Job& job, NodeId host) {
  job.tried.push_back(host);
  std::vector<http::Header> own;
  Span span;
  if (traces_) span = call_begin_span(job.trace, random_());
  const std::string traceparent = traces_ ? call_traceparent(span) : "";
  if (traces_) own.push_back({.name = "traceparent", .value = traceparent});

  Tier::Visit visit(tier_, host, span);
  const Pool::Loan upstream =
      co_await pool_.borrow(host, job.client, job.needs_new_connection, job.attempt.deadline);
  const auto left = call_time_left(job.attempt.deadline, Clock::now());
  if (!left) co_return Result::failed;
  own.push_back({.name = time_left_header, .value = *left});
  Result result = Result::failed;
  if (upstream && !is_gone(job.client)) {
    job.attempt.was_sent = true;
    result = co_await exchange(job, *upstream, own);
  }
  const auto state = co_await asio::this_coro::cancellation_state;
  if (state.cancelled() != asio::cancellation_type::none) co_return result;
  if (result == Result::failed && is_gone(job.client)) co_return Result::closing;

  // An upstream may close an idle connection at any time, even while a request is on its way. That
  // says nothing about the upstream.
  const bool can_be_stale = upstream && (*upstream).is_used && !job.needs_new_connection;
  const bool is_over = job.has_response || Clock::now() >= job.attempt.deadline;
  if (result == Result::failed && can_be_stale && !is_over) {
    job.needs_new_connection = true;
    std::erase(job.tried, host);
    co_return Result::stale;
  }
  visit.attempt.outcome = outcome_of(job, upstream, result);
  if (visit.attempt.outcome == Outcome::success) retries_->responded(job.response_time);
  co_return result;
}

asio::awaitable<void> Forwarder::pause(Clock::duration time) {
  Timer timer(io_, time);
  co_await timer.async_wait(asio::use_awaitable);
}

/// Ends early when the proxy stops.
asio::awaitable<void> Forwarder::pause_or_stop(Clock::duration time) {
  asio::error_code stopped;
  co_await (pause(time) || stopped_.async_wait(asio::redirect_error(asio::use_awaitable, stopped)));
}

}  // namespace octet::service
