#include <fmt/format.h>

#include <chrono>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/caching/cache_fixture.h"
#include "graders/stage8-capstone/require.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t cache_bytes = 100'000;

/// A full cache may evict more than it has to (8f.5), so we only require it to stay a quarter full.
constexpr std::size_t min_kept_bytes = cache_bytes / 4;

/// Many responses, each with a long target and a large header, which also count toward max_bytes.
constexpr int response_count = 300;
constexpr std::size_t header_bytes = 5'000;

std::string long_target(int number) {
  return fmt::format("/{}?{}", number, std::string(8'000, 't'));
}

/// Measures the cache without trusting size(), by requesting every target and adding up the hits.
void expect_to_fit(CacheFixture& fixture) {
  std::size_t bytes = 0;
  for (int i = 0; i < response_count; ++i) {
    const std::string target = long_target(i);
    const std::string body = fixture.look_up({.target = target});
    if (body.starts_with('x')) bytes += target.size() + body.size() + header_bytes;
  }

  require(bytes <= cache_bytes, cite("8f.5"),
          "the cached responses add up to {} bytes, but max_bytes is 100,000", bytes);
}

GRADED_TEST(Cache, BytesAreLimited, 2,
            "the cache evicts responses as needed to stay within max_bytes" + cite("8f.5")) {
  CacheFixture fixture({.max_bytes = cache_bytes});
  for (int i = 0; i < response_count; ++i) {
    const std::string target = long_target(i);
    const std::string body(i % 3 == 0 ? 20'000 : 500, 'x');
    fixture.fill({.target = target},
                 with_header(page(body), "large", std::string(header_bytes, 'x')));
    require(fixture.cache().size() <= cache_bytes, cite("8f.5"),
            "the cache has {} bytes; max_bytes is 100,000", fixture.cache().size());
  }

  expect_to_fit(fixture);
  require(fixture.cache().size() >= min_kept_bytes, cite("8f.5"),
          "the cache must keep what fits, but it is nearly empty");

  const std::string body = drawn("n") + std::string(20'000, 'n');
  fixture.fill({.target = "/new"}, page(body));
  fixture.expect({.target = "/new"}, body,
                 "the cache must make room for a new response" + cite("8f.5"));

  // A response that exceeds max_bytes only if its header is counted along with its body.
  const std::string half(60'000, 'x');
  for (int i = 0; i < 2; ++i) fixture.look_up({.target = "/huge"});
  const Fetched huge = fixture.complete_fetch(with_header(page(half), "large", half));
  require(huge.respond.size() == 1, cite("8f.1"),
          "even a response that is too large to cache must go to the one client waiting for it, "
          "but fetched() responds to {} clients",
          huge.respond.size());
  require(fixture.cache().size() <= cache_bytes, cite("8f.5"),
          "a response of 120,000 bytes must not be cached");
  require(fixture.cache().size() >= min_kept_bytes, cite("8f.5"),
          "a response that is too large to cache must not evict others");

  const std::string large(95'000, 'l');
  for (const char* const language : {"en", "fr", "en"}) {  // each evicts everything else
    const CacheRequest request{.target = "/large", .headers = {{"accept-language", language}}};
    fixture.expect(request, "fetch", "only one response of 95,000 bytes fits" + cite("8f.5"));
    fixture.complete_fetch(with_header(page(large), "vary", "accept-language"));
    fixture.expect(request, large, "the cache must make room for a new response" + cite("8f.5"));
  }

  // The target, the body and the headers' names and values add up to one byte too many.
  CacheFixture small({.max_bytes = 40});
  small.fill({.target = "/a"}, with_header(page("body"), "a-long-name", "1"));
  small.expect({.target = "/a"}, "fetch",
               "a response has 41 bytes, and max_bytes is 40" + cite("8f.5"));
}

GRADED_TEST(Cache, SpaceIsReclaimed, 1,
            "expired and invalidated responses free their space" + cite("8f.5")) {
  CacheFixture fixture({.max_bytes = cache_bytes});
  const std::string body = drawn("x") + std::string(30'000, 'x');
  for (int i = 0; i < 40; ++i) {
    fixture.expect({.target = "/top"}, "fetch",
                   "any earlier response has expired or been invalidated" + cite("8f.2", "8f.4"));
    fixture.complete_fetch(page(body));
    fixture.expect({.target = "/top"}, body,
                   "the cache must make room for a new response" + cite("8f.5"));

    if (i % 2 == 0) {
      fixture.cache().invalidate("/top");
    } else {
      fixture.now += 61s;
    }
  }
}

}  // namespace
}  // namespace octet::service::grader
