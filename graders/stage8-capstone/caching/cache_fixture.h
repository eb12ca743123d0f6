#pragma once

#include <fmt/format.h>

#include <chrono>
#include <string>

#include "graders/harness/drawn.h"
#include "graders/stage8-capstone/require.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {

using grading::drawn;

inline CacheResponse page(const std::string& body, const std::string& control = "max-age=60") {
  return {.headers = {{"cache-control", control}}, .body = body};
}

inline CacheResponse with_header(CacheResponse response, const std::string& name,
                                 const std::string& value) {
  response.headers[name] = value;
  return response;
}

/// Drives a cache as a proxy would and reports the decision for each request.
class CacheFixture {
 public:
  explicit CacheFixture(CacheConfig config = {}) : cache_(make_cache(config)) {}
  AnyCache& cache() { return *cache_; }

  /// Returns "fetch", "wait", or the body of the cached response.
  std::string look_up(const CacheRequest& request) {
    const Decision decision = cache_->look_up(request, ++caller, now);
    if (const auto* const fetch = std::get_if<Fetch>(&decision)) {
      last_fetch = fetch->number;
      return "fetch";
    }

    const auto* const hit = std::get_if<Hit>(&decision);
    if (hit == nullptr) return "wait";
    last_hit = hit->response;
    return last_hit.body;
  }

  void expect(const CacheRequest& request, const std::string& result, const Violation& why) {
    const std::string got = look_up(request);
    const auto what = [](const std::string& text) {
      return text == "fetch"  ? "go to an upstream"
             : text == "wait" ? "wait for the request that is in flight"
                              : fmt::format("get the response \"{:.40}\"", text);
    };
    if (got == result) return;
    grading::fail(why + fmt::format(": a request for {} must {}, but it is told to {}",
                                    request.target, what(result), what(got)));
  }

  /// Looks up a request that is expected to miss and returns the fetch number.
  std::uint64_t begin_fetch(const CacheRequest& request) {
    look_up(request);
    return last_fetch;
  }

  Fetched complete_fetch(const std::optional<CacheResponse>& response) {
    return cache_->fetched(last_fetch, response, now);
  }

  void fill(const CacheRequest& request, const CacheResponse& response) {
    cache_->fetched(begin_fetch(request), response, now);
  }

  Clock::time_point now = Clock::time_point(std::chrono::hours(1));
  std::uint64_t caller = 0;
  std::uint64_t last_fetch = 0;  // number of the most recent Fetch
  CacheResponse last_hit;        // response from the most recent Hit

 private:
  std::unique_ptr<AnyCache> cache_;
};

}  // namespace octet::service::grader
