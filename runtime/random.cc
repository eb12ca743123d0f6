#include "runtime/random.h"

#include <cstring>

namespace octet {

std::uint64_t hash_of(std::string_view bytes) {
  std::uint64_t hash = bytes.size();
  for (std::uint64_t word = 0; bytes.size() >= sizeof(word); bytes.remove_prefix(sizeof(word))) {
    std::memcpy(&word, bytes.data(), sizeof(word));  // a fixed-size memcpy compiles to one load
    hash = mix(hash ^ word);
  }

  if (bytes.empty()) return hash;
  std::uint64_t rest = 0;
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    rest |= std::uint64_t{static_cast<unsigned char>(bytes[i])} << 8 * i;
  }
  return mix(hash ^ rest);
}

}  // namespace octet
