#pragma once

#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "runtime/http/message.h"

/// Helpers for reading HTTP headers, cookies, query strings and forms.
namespace octet::service::app {

using HeaderList = std::vector<std::pair<std::string, std::string>>;

/// Carries the sender's hybrid timestamp along with an order (logs/order_log.h).
inline constexpr const char* timestamp_header = "Timestamp";

/// Looks up a header, ignoring case. We return the last match because a balancer appends its
/// headers after the client's.
std::optional<std::string> find_header(const HeaderList& headers, std::string_view name);

/// Removes every header that is not listed in `names`.
void keep_headers(HeaderList& headers, const std::vector<std::string_view>& names);

/// Prepares a response from the next tier for relaying by keeping only the end-to-end headers that
/// we use.
http::Response forwarded(http::Response response);

/// Identifies the user who has sent a request through a balancer. Since simulated users might
/// share an address, they name themselves in the header `Client`.
std::string visitor_of(const http::Request& request);

/// Returns the value of a request's cookie, or an empty string.
std::string cookie_value(const HeaderList& headers, const std::string& name);

/// Returns a field of a form or query such as "section=3&seat=12" without decoding escapes, or an
/// empty string if the field is missing.
std::string form_value(std::string_view form, std::string_view field);

/// A mistake by the client, which is answered with status 400.
class BadRequest : public std::invalid_argument {
 public:
  using std::invalid_argument::invalid_argument;
};

/// Parses a numeric field, throwing BadRequest if it is missing or outside [min, max].
std::uint32_t form_number(std::string_view form, std::string_view field, std::uint32_t min,
                          std::uint32_t max);

/// Splits a target into path and query, such as {"/seats", "section=3"}.
std::pair<std::string_view, std::string_view> split_target(std::string_view target);

}  // namespace octet::service::app
