#include "exchange.h"

#include <asio/experimental/awaitable_operators.hpp>

#include "heads.h"

namespace octet::service {
namespace {

/// Passes the body of a message on, no faster than the receiver takes it.
asio::awaitable<void> relay_body(Messages& from, Connection& to) {
  while (!from.is_complete()) {
    const std::string_view bytes = co_await from.body();
    if (bytes.empty()) co_return;
    to.send(bytes);
    co_await to.drain(Connection::enough_queued);
    if (!from.is_complete() && is_gone(to)) co_return;
  }
}

/// Passes the body of a request on. Ends only if the client has gone or makes a mistake. Otherwise
/// the end of the response ends it.
asio::awaitable<void> relay_upload(Messages& requests, Connection& upstream) {
  co_await relay_body(requests, upstream);
  if (requests.is_complete() || is_gone(upstream)) co_await until_cancelled();
}

/// Waits for the head of the response. Those with a status below 200 only announce it.
asio::awaitable<const http::Head*> receive_head(Job& job, Messages& responses) {
  for (;;) {
    const http::Head* const head = co_await responses.next(job.requests.head().method == "HEAD");
    if (head == nullptr || head->status >= 200) co_return head;
    job.client.send(forwarded_response(*head, ""));
  }
}

asio::awaitable<Result> relay_response(Job& job, UpstreamConnection& upstream) {
  const Clock::time_point begin = Clock::now();
  const http::Head* const response = co_await receive_head(job, upstream.responses);
  if (response == nullptr || job.has_response) co_return Result::failed;
  job.has_response = true;
  job.response_time = Clock::now() - begin;
  const bool closes = !job.requests.head().keeps_alive || response->ends_with_connection;
  const std::string_view line = http::connection_line(job.requests.head(), closes);
  job.client.send(forwarded_response(*response, line));
  co_await relay_body(upstream.responses, job.client);
  if (!upstream.responses.is_complete()) {
    job.client.abort();  // so that the client notices that something is missing
  }
  co_return closes ? Result::closing : Result::answered;
}

/// An upstream may respond before it has the whole body, for example because it refuses it.
asio::awaitable<Result> relay_both(Job& job, UpstreamConnection& upstream) {
  using asio::experimental::awaitable_operators::operator||;
  const auto ended =
      co_await (relay_response(job, upstream) || relay_upload(job.requests, *upstream.connection));
  const bool has_upload = ended.index() == 0 && job.requests.is_complete();
  upstream.has_whole_request = has_upload;
  if (ended.index() == 0 && !job.has_response) co_return Result::failed;
  co_return has_upload ? std::get<0>(ended) : Result::closing;
}

}  // namespace

asio::awaitable<Result> exchange(Job& job, UpstreamConnection& upstream,
                                 const std::vector<http::Header>& own) {
  upstream.watch->begin(job);
  upstream.connection->send(forwarded_request(job.requests.head(), job.who, own));
  return job.requests.is_complete() ? relay_response(job, upstream) : relay_both(job, upstream);
}

}  // namespace octet::service
