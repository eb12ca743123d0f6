// What RFC 9111 requires of a shared cache beyond the rules of part 8f.

#include <gtest/gtest.h>

#include <chrono>
#include <memory>
#include <string>
#include <variant>

#include "stage8-capstone/api/solution.h"

namespace octet::service {
namespace {

using namespace std::chrono_literals;

class HttpCache : public testing::Test {
 protected:
  Decision look_up(Clock::duration time = {}) {
    return cache_->look_up({.target = "/"}, 1, start_ + time);
  }

  void fetch(const CacheRequest& request, const Headers& headers, unsigned status = 200) {
    const Decision decision = cache_->look_up(request, 1, start_);
    const CacheResponse response{.status = status, .headers = headers};
    cache_->fetched(std::get<Fetch>(decision).number, response, start_);
  }

  Clock::time_point start_ = Clock::time_point(1h);
  std::unique_ptr<AnyCache> cache_ = make_cache({});
};

TEST_F(HttpCache, SharedMaxAgeTakesPrecedence) {
  fetch({.target = "/"}, {{"cache-control", "max-age=60, s-maxage=10"}});
  EXPECT_TRUE(std::holds_alternative<Hit>(look_up(9s)));
  EXPECT_TRUE(std::holds_alternative<Fetch>(look_up(10s)));
}

TEST_F(HttpCache, AgeAddsUpAcrossCaches) {
  fetch({.target = "/"}, {{"cache-control", "max-age=60"}, {"age", "50"}});
  EXPECT_EQ(std::get<Hit>(look_up(9s)).response.headers.at("age"), "59");
  EXPECT_TRUE(std::holds_alternative<Fetch>(look_up(10s)));
}

TEST_F(HttpCache, OnlyASuccessfulWriteInvalidates) {
  fetch({.target = "/"}, {{"cache-control", "max-age=60"}});
  fetch({.method = "HEAD", .target = "/"}, {});
  fetch({.method = "PUT", .target = "/"}, {}, /*status=*/403);
  EXPECT_TRUE(std::holds_alternative<Hit>(look_up()));

  fetch({.method = "POST", .target = "/"}, {}, /*status=*/303);
  EXPECT_TRUE(std::holds_alternative<Fetch>(look_up()));
}

TEST_F(HttpCache, ARequestCanForbidStoring) {
  fetch({.target = "/", .headers = {{"cache-control", "max-age=5, No-Store"}}},
        {{"cache-control", "max-age=60"}});
  EXPECT_TRUE(std::holds_alternative<Fetch>(look_up()));
}

TEST_F(HttpCache, AnEmptyHeaderDiffersFromAMissingOne) {
  fetch({.target = "/", .headers = {{"accept-encoding", ""}}},
        {{"cache-control", "max-age=60"}, {"vary", "Accept-Encoding"}});
  EXPECT_TRUE(std::holds_alternative<Fetch>(look_up()));
}

}  // namespace
}  // namespace octet::service
