#include <string>
#include <string_view>

#include "runtime/codec/json.h"
#include "runtime/node.h"

namespace octet::codec {

std::string id_text(NodeId id) {
  constexpr std::string_view digits = "0123456789abcdef";
  if (id.value < 1U << 16) return std::to_string(id.value);
  std::string text = "0x";
  for (int shift = 28; shift >= 0; shift -= 4) text += digits[id.value >> shift & 15];
  return text;
}

}  // namespace octet::codec
