#include "stage8-capstone/apps/service/electives/caching/response_cache.h"

#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <utility>
#include <variant>

#include "stage8-capstone/apps/service/stages/probes.h"
#include "stage8-capstone/apps/service/web/fields.h"

namespace octet::service::app {
namespace {

CacheResponse to_cached(const http::Response& response) {
  CacheResponse cached{.status = response.status, .body = response.body};
  for (const char* const name : {"cache-control", "passed"}) {
    cached.headers[name] = find_header(response.headers, name).value_or("");
  }
  return cached;
}

http::Response from_cached(const CacheResponse& cached, const std::string& passed_header) {
  return {.status = cached.status, .headers = {{"Passed", passed_header}}, .body = cached.body};
}

}  // namespace

ResponseCache::ResponseCache(asio::io_context& io) : io_(io) {
  if (cache_part.is_written()) cache_ = make_cache({});
}

asio::awaitable<http::Response> ResponseCache::get(const std::string& target,
                                                   Clock::time_point deadline,
                                                   const Fetcher& fetcher) {
  if (!cache_) co_return co_await fetcher();

  const std::uint64_t caller = ++last_caller_;
  const CacheRequest request{.target = target};
  int failures = 0;

  while (Clock::now() < deadline) {
    const Decision decision = cache_->look_up(request, caller, Clock::now());
    if (const auto* const hit = std::get_if<Hit>(&decision)) {
      co_return from_cached(hit->response, "its cache");
    }

    if (const auto* const fetch = std::get_if<Fetch>(&decision)) {
      http::Response response{.status = 502};
      try {
        response = co_await fetcher();
      } catch (...) {
        finish(fetch->number, response);  // release the waiters
        throw;
      }

      finish(fetch->number, response);
      co_return response;
    }

    // Another request is already fetching this target, so we wait for its result.
    Waiter& waiting = waiting_.emplace(caller, Waiter{Timer(io_, deadline)}).first->second;
    asio::error_code woken;
    co_await waiting.wake.async_wait(asio::redirect_error(asio::use_awaitable, woken));
    const std::optional<http::Response> response = std::move(waiting.response);
    waiting_.erase(caller);

    if (response && (response->status < 400 || ++failures == 2)) co_return *response;
  }
  co_return http::Response{.status = 504};
}

/// Wakes the requests waiting for `fetch`, skipping any that have already timed out.
void ResponseCache::finish(std::uint64_t fetch, const http::Response& response) {
  const CacheResponse cached = to_cached(response);
  const Fetched fetched = cache_->fetched(fetch, cached, Clock::now());

  const auto wake = [&](std::uint64_t caller, const std::optional<http::Response>& result) {
    const auto found = waiting_.find(caller);
    if (found == waiting_.end()) return;
    found->second.response = result;
    found->second.wake.cancel();
  };

  const http::Response shared = from_cached(cached, cached.headers.at("passed"));
  const auto failure = response.status >= 400 ? std::optional(response) : std::nullopt;
  for (const std::uint64_t caller : fetched.respond) wake(caller, shared);
  for (const std::uint64_t caller : fetched.retry) wake(caller, failure);
}

void ResponseCache::invalidate(const std::string& target) {
  if (cache_) cache_->invalidate(target);
}

}  // namespace octet::service::app
