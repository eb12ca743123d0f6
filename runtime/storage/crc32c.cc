#include "runtime/storage/crc32c.h"

#include <isa-l/crc.h>

#include <limits>

namespace octet {

std::uint32_t crc32c(std::string_view bytes, std::uint32_t previous) {
  std::uint32_t state = ~previous;
  while (!bytes.empty()) {
    const std::string_view chunk = bytes.substr(0, std::numeric_limits<int>::max());
    auto* const data = reinterpret_cast<unsigned char*>(const_cast<char*>(chunk.data()));
    state = crc32_iscsi(data, static_cast<int>(chunk.size()), state);
    bytes.remove_prefix(chunk.size());
  }
  return ~state;
}

}  // namespace octet
