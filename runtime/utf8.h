#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

/// UTF-8 (RFC 3629), with the library utf8proc.
namespace octet {

/// A character, and how many bytes it takes.
struct Character {
  char32_t code = 0;
  std::size_t bytes = 0;
};

/// The first character of a text. Nothing if the text does not begin with valid UTF-8.
std::optional<Character> first_character(std::string_view text);

/// The offset at which the character around `offset` begins, so that a cut there splits none. At
/// most the size of the text.
std::size_t character_boundary(std::string_view text, std::size_t offset);

/// Encodes code points.
std::string utf8(std::u32string_view codes);

}  // namespace octet
