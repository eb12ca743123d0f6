#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Encodes replies to Redis clients, in version 2 of their protocol (RESP).
namespace octet::resp {

std::string simple(std::string_view text);
std::string bulk(std::string_view text);
std::string nil();
std::string integer(std::int64_t number);

/// An array of bulk strings.
std::string array(const std::vector<std::string>& texts);

/// An error. The first word of the text is its kind, such as ERR. Line breaks become spaces,
/// because the text may repeat what a client sent.
std::string error(std::string_view text);

}  // namespace octet::resp
