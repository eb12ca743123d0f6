#include "stage8-capstone/apps/service/electives/caching/shared_responses.h"

#include <fmt/format.h>

#include <chrono>
#include <optional>
#include <string>

#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {
namespace {

constexpr const char* lease_marker = "being fetched";
constexpr std::chrono::milliseconds lifetime(1000);
constexpr std::chrono::milliseconds lease_interval(10);  // between polls of a leased key

/// Converts to wall-clock time, because Clock's epoch differs between machines.
std::int64_t wall_time_of(Clock::time_point time) {
  static const Clock::duration offset =
      std::chrono::system_clock::now().time_since_epoch() - Clock::now().time_since_epoch();
  return (time.time_since_epoch() + offset).count();
}

/// We check an expiry time embedded in the value, because a buggy cache might never expire the key.
std::optional<http::Response> response_of(SharedCache& cache, const std::string& target,
                                          const StoreClient::Answer& answer) {
  const std::optional<std::string> value = cache.verify(target, answer);
  if (!value || wall_time_of(Clock::now()) >= std::stoll(*value)) return std::nullopt;
  return http::Response{.headers = {{"Cache-Control", "max-age=1"}, {"Passed", cache.name()}},
                        .body = value->substr(value->find(' ') + 1)};
}

/// Builds the command that releases a lease by storing the response, or by deleting the lease
/// marker if the response can't be cached. With XX, SET does nothing if the key has been deleted.
StoreClient::Command release_lease_command(const SharedCache& cache, const std::string& target,
                                           const http::Response& response,
                                           Clock::time_point expiry) {
  const auto left_ms = std::chrono::floor<std::chrono::milliseconds>(expiry - Clock::now()).count();
  if (response.status != 200 || left_ms < 1) return {"DEL", target};

  const std::string value = fmt::format("{} {}", wall_time_of(expiry), response.body);
  return {"SET", target, cache.sign(target, value), "XX", "PX", std::to_string(left_ms)};
}

asio::awaitable<http::Response> fetch_and_fill(SharedCache& cache, const std::string& target,
                                               const CallContext& context,
                                               const ResponseCache::Fetcher& fetcher) {
  const Clock::time_point expiry = Clock::now() + lifetime;
  const http::Response response = co_await fetcher();

  const SharedCache::Commands commands = {release_lease_command(cache, target, response, expiry)};
  co_await cache.execute(context, commands);
  co_return response;
}

}  // namespace

asio::awaitable<http::Response> get_shared(const Caches& caches, const std::string& target,
                                           const CallContext& context,
                                           const ResponseCache::Fetcher& fetcher) {
  if (caches.current().empty()) co_return co_await fetcher();

  SharedCache& cache = *caches.current().front();
  const SharedCache::Commands poll = {
      {"SET", target, lease_marker, "NX", "PX", std::to_string(lifetime.count())}, {"GET", target}};

  const Clock::time_point wait_deadline = Clock::now() + SharedCache::timeout_for(context);
  while (Clock::now() < wait_deadline) {
    const SharedCache::Answers answers = co_await cache.execute(context, poll);
    if (answers.empty()) break;

    // Our SET succeeds only if the key was missing, in which case we now hold the lease.
    if (answers[0]) co_return co_await fetch_and_fill(cache, target, context, fetcher);
    if (answers[1] != lease_marker) {
      if (auto response = response_of(cache, target, answers[1])) co_return *response;
      break;
    }

    co_await wait_for(lease_interval);
  }

  co_return co_await fetcher();
}

asio::awaitable<void> invalidate_shared(const Caches& caches, const std::string& target,
                                        const CallContext& context) {
  if (caches.current().empty()) co_return;
  const SharedCache::Commands commands = {{"DEL", target}};
  co_await caches.current().front()->execute(context, commands);
}

}  // namespace octet::service::app
