#include "freshness.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <string_view>

namespace octet::service {
namespace {

std::string value_of(const Headers& headers, const std::string& name) {
  const auto found = headers.find(name);
  return found == headers.end() ? std::string() : found->second;
}

std::string lower(std::string_view text) {
  std::string out(text);
  std::ranges::transform(out, out.begin(), [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  return out;
}

/// Splits a list such as "max-age=60, Public" into trimmed, lowercase items.
std::vector<std::string> split_list(std::string_view list) {
  std::vector<std::string> words;
  while (!list.empty()) {
    const std::size_t comma = std::min(list.find(','), list.size());
    std::string_view word = list.substr(0, comma);
    list.remove_prefix(std::min(comma + 1, list.size()));
    while (word.starts_with(' ') || word.starts_with('\t')) word.remove_prefix(1);
    while (word.ends_with(' ') || word.ends_with('\t')) word.remove_suffix(1);
    if (!word.empty()) words.push_back(lower(word));
  }
  return words;
}

/// Returns zero if `text` does not start with a number.
Clock::duration parse_seconds(std::string_view text) {
  std::uint32_t seconds = 0;
  std::from_chars(text.data(), text.data() + text.size(), seconds);
  return std::chrono::seconds(seconds);
}

/// How long the response has already spent in other caches.
Clock::duration age_of(const CacheResponse& response) {
  return parse_seconds(value_of(response.headers, "age"));
}

}  // namespace

Clock::duration freshness_lifetime(const CacheRequest& request, const CacheResponse& response) {
  // The client can forbid storing, too (RFC 9111, §5.2.1.5).
  if (std::ranges::contains(split_list(value_of(request.headers, "cache-control")), "no-store"))
    return {};

  const std::vector<std::string> control = split_list(value_of(response.headers, "cache-control"));
  const auto has_directive = [&](std::string_view name) {
    return std::ranges::any_of(
        control, [&](std::string_view word) { return word.substr(0, word.find('=')) == name; });
  };
  const bool is_private = response.headers.contains("set-cookie") ||
                          (request.headers.contains("authorization") && !has_directive("public"));
  const bool varies_with_all =
      std::ranges::contains(split_list(value_of(response.headers, "vary")), "*");

  if (request.method != "GET" || response.status != 200 || is_private || has_directive("private") ||
      has_directive("no-store") || has_directive("no-cache") || varies_with_all) {
    return {};
  }

  const std::string prefix = has_directive("s-maxage") ? "s-maxage=" : "max-age=";
  for (const std::string_view word : control) {
    if (!word.starts_with(prefix)) continue;
    const Clock::duration lifetime = parse_seconds(word.substr(prefix.size()));
    return std::max(lifetime - age_of(response), Clock::duration());
  }
  return {};
}

CacheResponse aged(CacheResponse response, Clock::duration time) {
  const auto age = std::chrono::ceil<std::chrono::seconds>(age_of(response) + time);
  response.headers["age"] = std::to_string(age.count());
  return response;
}

bool changes_target(const CacheRequest& request, const CacheResponse& response) {
  const bool is_safe = request.method == "GET" || request.method == "HEAD" ||
                       request.method == "OPTIONS" || request.method == "TRACE";
  return !is_safe && response.status < 400;
}

bool matches_vary(const CacheResponse& response, const CacheRequest& one,
                  const CacheRequest& other) {
  return one.target == other.target &&
         std::ranges::all_of(split_list(value_of(response.headers, "vary")),
                             [&](const std::string& name) {
                               const bool is_present = one.headers.contains(name);
                               if (is_present != other.headers.contains(name)) return false;
                               return value_of(one.headers, name) == value_of(other.headers, name);
                             });
}

}  // namespace octet::service
