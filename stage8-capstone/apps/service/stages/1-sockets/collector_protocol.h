#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "stage8-capstone/apps/service/security/seal.h"

/// What clients say to a log collector. Every request and every reply is a sealed frame of part 1a,
/// and a client may send several requests before it reads their replies.
///
///     append RECORD    stores one line; the empty reply is the acknowledgment
///     read 4096        returns the latest lines that fit into this many bytes
namespace octet::service::app {

inline constexpr std::string_view append_verb = "append ";
inline constexpr std::string_view read_verb = "read ";

inline constexpr std::uint32_t max_collector_request = 4096;  // bytes

inline Seal collector_seal(const std::string& secret) {
  return {secret, "logs"};
}

}  // namespace octet::service::app
