#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "runtime/clock.h"
#include "runtime/http/message.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::app {

/// A frontend's local cache (part 8f), which coalesces concurrent requests for the same target.
/// After waiting through two failed fetches, a request gives up and returns the second error.
class ResponseCache {
 public:
  using Fetcher = std::function<asio::awaitable<http::Response>()>;

  explicit ResponseCache(asio::io_context& io);

  /// Returns the response for `target`, calling `fetcher` on a miss.
  asio::awaitable<http::Response> get(const std::string& target, Clock::time_point deadline,
                                      const Fetcher& fetcher);

  void invalidate(const std::string& target);

 private:
  /// A request that is waiting for another request's fetch.
  struct Waiter {
    Timer wake;
    std::optional<http::Response> response = {};  // nullopt if the lookup must be retried
  };

  void finish(std::uint64_t fetch, const http::Response& response);

  asio::io_context& io_;
  std::unique_ptr<AnyCache> cache_;  // null if part 8f is unimplemented
  std::uint64_t last_caller_ = 0;
  std::map<std::uint64_t, Waiter> waiting_;  // by caller
};

}  // namespace octet::service::app
