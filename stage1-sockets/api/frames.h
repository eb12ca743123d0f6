#pragma once

#include <cstdint>

#include "runtime/operators.h"

/// Frames divide a TCP stream into messages.
///
///     +---------------------------+-----------------------+
///     | length: 4 bytes, unsigned | payload: length bytes |
///     | most significant first    |                       |
///     +---------------------------+-----------------------+
///
/// A payload may be empty. A frame with a length above the limit ends its connection (rule 1a.2).
namespace octet::sockets {

using operators::operator==, operators::operator<<;

inline constexpr std::uint32_t default_max_payload = 1 << 20;  // bytes

struct EchoConfig {
  std::uint32_t max_payload = default_max_payload;  // bytes in the payload of one frame
};

}  // namespace octet::sockets
