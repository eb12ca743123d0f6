#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

/// UTF-8 (RFC 3629) helpers.
namespace octet {

/// A code point and its encoded length.
struct Character {
  char32_t code = 0;
  std::size_t bytes = 0;
};

/// Decodes the first character, or returns nullopt if `text` doesn't start with valid UTF-8.
std::optional<Character> first_character(std::string_view text);

/// Rounds `offset` down to a character boundary, limited to text.size(), for safe truncation.
std::size_t character_boundary(std::string_view text, std::size_t offset);

/// Encodes code points.
std::string utf8(std::u32string_view codes);

}  // namespace octet
