#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// The header fields of RFC 9110 that servers and proxies have to generate or obey.
namespace octet::http {

/// Returns the value of a Date header, such as "Sun, 06 Nov 1994 08:49:37 GMT" (§5.6.7).
std::string date(std::chrono::system_clock::time_point time = std::chrono::system_clock::now());

/// Returns how many more times a request with this Max-Forwards value may be forwarded (§7.6.2), or
/// nullopt if the value is invalid or the method is neither OPTIONS nor TRACE.
std::optional<std::uint64_t> max_forwards(std::string_view method, std::string_view value);

/// Returns the status with which a proxy responds once Max-Forwards has reached 0. We don't
/// implement TRACE, whose response would reflect the client's cookies.
unsigned last_hop_status(std::string_view method);

}  // namespace octet::http
