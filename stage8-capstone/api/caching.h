#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "runtime/clock.h"
#include "runtime/operators.h"

/// Part 8f: an HTTP cache (RFC 9111) that coalesces requests (Nishtala et al. 2013, §3.2.1), and a
/// token-bucket rate limiter. Neither class reads a clock; the caller passes in the current time.
/// Numbers in parentheses refer to the rules of lesson 8f.
namespace octet::service {

using operators::operator==, operators::operator<<;

using Headers = std::map<std::string, std::string>;  // names in lower case

struct CacheRequest {
  std::string method = "GET";
  std::string target;
  Headers headers = {};
};

struct CacheResponse {
  unsigned status = 200;
  Headers headers = {};
  std::string body = {};
  bool operator==(const CacheResponse&) const = default;
};

/// Serve this cached response.
struct Hit {
  CacheResponse response;
};
/// Forward the request to an upstream, and then call Cache::fetched() with this number.
struct Fetch {
  std::uint64_t number = 0;
};
/// Wait for the result of Cache::fetched(), because another caller is already fetching this target.
struct Wait {};
using Decision = std::variant<Hit, Fetch, Wait>;

/// What to do with the callers that are waiting for a fetch.
struct Fetched {
  std::vector<std::uint64_t> respond;  // send them the same response
  std::vector<std::uint64_t> retry;    // call Cache::look_up() again for each of them
};

struct CacheConfig {
  std::size_t max_bytes = 64 << 20;  // in total, counting targets, headers and bodies
};

struct RateConfig {
  std::uint32_t burst = 20;       // tokens that a client's bucket can hold
  std::uint32_t per_second = 10;  // tokens added to a bucket each second
};

}  // namespace octet::service
