#pragma once

#include <cstdint>
#include <string_view>

namespace octet {

/// CRC-32C (Castagnoli), the checksum of our records and of Kafka's. To continue a checksum, pass
/// that of the `previous` bytes.
std::uint32_t crc32c(std::string_view bytes, std::uint32_t previous = 0);

}  // namespace octet
