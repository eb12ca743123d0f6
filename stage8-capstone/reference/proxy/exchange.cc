#include "exchange.h"

#include <asio/experimental/awaitable_operators.hpp>
#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>

#include "heads.h"

namespace octet::service {
namespace {

using namespace asio::experimental::awaitable_operators;

/// Streams a message body, applying backpressure when the receiver is slow.
asio::awaitable<void> relay_body(MessageReader& from, Connection& to) {
  while (!from.is_complete()) {
    const std::string_view bytes = co_await from.body();
    if (bytes.empty()) co_return;
    to.send(bytes);
    co_await to.drain(Connection::high_watermark);
    if (!from.is_complete() && is_gone(to)) co_return;
  }
}

/// Streams the request body to the upstream. Since returning would cancel relay_response(), we
/// return only if the client disconnects or sends a malformed body, and otherwise wait to be
/// canceled when the response completes.
asio::awaitable<void> relay_upload(MessageReader& requests, Connection& upstream) {
  co_await relay_body(requests, upstream);
  if (requests.is_complete() || is_gone(upstream)) co_await until_cancelled();
}

/// Waits for the head of the final response while relaying any interim (1xx) responses.
asio::awaitable<const http::Head*> receive_head(RequestContext& context, MessageReader& responses) {
  for (;;) {
    const http::Head* const head =
        co_await responses.next(context.requests.head().method == "HEAD");
    if (head == nullptr || head->status >= 200) co_return head;

    if (context.has_response) continue;  // another attempt is already responding
    context.client.send(forwarded_response(*head, ""));
    if (context.client.queued_bytes() <= Connection::high_watermark) continue;

    // Wait for the slow client, but only until the deadline. We need our own timer, because the
    // watchdog aborts only the upstream connection.
    const auto executor = co_await asio::this_coro::executor;
    Timer late(executor, context.attempt.deadline);
    co_await (context.client.drain(Connection::high_watermark) ||
              late.async_wait(asio::use_awaitable));
    if (Clock::now() >= context.attempt.deadline) co_return nullptr;
  }
}

asio::awaitable<Result> relay_response(RequestContext& context, UpstreamConnection& upstream) {
  const Clock::time_point begin = Clock::now();
  const http::Head* const response = co_await receive_head(context, upstream.responses);
  if (response == nullptr || context.has_response) co_return Result::failed;

  context.has_response = true;
  context.response_time = Clock::now() - begin;

  const bool closes = !context.requests.head().keeps_alive || response->ends_with_connection;
  const std::string_view line = http::connection_line(context.requests.head(), closes);
  context.client.send(forwarded_response(*response, line));

  co_await relay_body(upstream.responses, context.client);
  if (!upstream.responses.is_complete()) {
    context.client.abort();  // lets the client detect the truncation
  }
  co_return closes ? Result::closing : Result::answered;
}

/// Relays both directions concurrently, because an upstream can respond before receiving the whole
/// body, for example to reject it.
asio::awaitable<Result> relay_both(RequestContext& context, UpstreamConnection& upstream) {
  const auto ended = co_await (relay_response(context, upstream) ||
                               relay_upload(context.requests, *upstream.connection));

  // Index 0 means that the response ended first, and index 1 that the upload broke off.
  const bool has_upload = ended.index() == 0 && context.requests.is_complete();
  upstream.is_request_sent = has_upload;

  if (ended.index() == 0 && !context.has_response) co_return Result::failed;
  co_return has_upload ? std::get<0>(ended) : Result::closing;
}

}  // namespace

asio::awaitable<Result> exchange(RequestContext& context, UpstreamConnection& upstream,
                                 const std::vector<http::Header>& overrides) {
  upstream.watchdog->begin(context);
  upstream.connection->send(
      forwarded_request(context.requests.head(), context.downstream, overrides));
  return context.requests.is_complete() ? relay_response(context, upstream)
                                        : relay_both(context, upstream);
}

}  // namespace octet::service
