#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "runtime/http/reader.h"
#include "stage8-capstone/api/balancing.h"

namespace octet::service {

/// The head of a client's request as an upstream gets it. Headers that concern only the client's
/// own connection are left out (RFC 9110, §7.6.1). `overrides` replace the client's headers.
std::string forwarded_request(const http::Head& request, const Client& client,
                              const std::vector<http::Header>& overrides);

/// The head of an upstream's response as the client gets it. `connection_line` says whether the
/// client's connection goes on.
std::string forwarded_response(const http::Head& response, std::string_view connection_line);

/// A whole response of the proxy itself.
std::string local_reply(unsigned status, std::string_view text, bool closes);

/// Whether a request has the same effect if it arrives twice (RFC 9110, §9.2.2).
bool is_idempotent(std::string_view method);

}  // namespace octet::service
