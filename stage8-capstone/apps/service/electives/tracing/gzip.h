#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace octet::service::app {

/// Decompresses the gzip format (RFC 1952). Throws std::length_error as soon as the result exceeds
/// `max_bytes`, and std::invalid_argument if the input is invalid or truncated.
std::string gunzip(std::string_view compressed, std::size_t max_bytes);

}  // namespace octet::service::app
