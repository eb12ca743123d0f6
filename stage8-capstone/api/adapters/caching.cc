#include "caching/cache.h"
#include "caching/rate_limiter.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service {
namespace {

class ErasedCache final : public AnyCache {
 public:
  explicit ErasedCache(const CacheConfig& config) : cache_(config) {}
  Decision look_up(const CacheRequest& request, std::uint64_t caller,
                   Clock::time_point now) override {
    return cache_.look_up(request, caller, now);
  }
  Fetched fetched(std::uint64_t fetch, const std::optional<CacheResponse>& response,
                  Clock::time_point now) override {
    return cache_.fetched(fetch, response, now);
  }
  void invalidate(const std::string& target) override { cache_.invalidate(target); }
  std::size_t size() const override { return cache_.size(); }

 private:
  Cache cache_;
};

class ErasedLimiter final : public AnyRateLimiter {
 public:
  explicit ErasedLimiter(const RateConfig& config) : limiter_(config) {}
  bool admits(const std::string& client, Clock::time_point now) override {
    return limiter_.admits(client, now);
  }

 private:
  RateLimiter limiter_;
};

}  // namespace

std::unique_ptr<AnyCache> make_cache(const CacheConfig& config) {
  return std::make_unique<ErasedCache>(config);
}

std::unique_ptr<AnyRateLimiter> make_rate_limiter(const RateConfig& config) {
  return std::make_unique<ErasedLimiter>(config);
}

}  // namespace octet::service
