#pragma once

#include <compare>
#include <string>
#include <string_view>

#include "runtime/codec/bytes.h"

namespace octet {

/// Stands for a value that is too long to be sent or signed again and again. Nobody can find two
/// values with the same digest.
struct Digest {
  std::string bytes = {};
  auto operator<=>(const Digest&) const = default;
};

Digest digest_of_text(std::string_view text);

/// The digest of any value that a message could contain.
template <class Value>
Digest digest_of(const Value& value) {
  return digest_of_text(encode(value));
}

}  // namespace octet
