#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/http/reader.h"
#include "stage8-capstone/api/balancing.h"

namespace octet::service {

/// Builds the request head to send upstream by removing hop-by-hop headers (RFC 9110, §7.6.1) and
/// replacing the client's headers with any in `overrides`, where an empty value just removes one.
std::string forwarded_request(const http::Head& request, const Client& client,
                              const std::vector<http::Header>& overrides);

/// Builds the response head to send to the client, where `connection_line` indicates whether the
/// client's connection will remain open.
std::string forwarded_response(const http::Head& response, std::string_view connection_line);

/// Builds a complete response that originates at the proxy itself, after which the client's
/// connection has to close. `request` may be incomplete.
std::string local_reply(const http::Head& request, unsigned status, std::string_view text);

/// Returns how many more proxies the request may pass, or nullopt if it sets no limit.
std::optional<std::uint64_t> max_forwards_of(const http::Head& request);

/// Whether a request has the same effect if it arrives twice (RFC 9110, §9.2.2).
bool is_idempotent(std::string_view method);

}  // namespace octet::service
