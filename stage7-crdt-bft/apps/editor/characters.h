#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/utf8.h"

namespace octet::editor {

/// The people who write, one at each server. An Author is an index in this list.
inline constexpr std::array<const char*, 3> authors = {"Ann", "Bob", "Cem"};
using Author = std::uint32_t;

/// Names a character: its author, and how many characters that author had written before. A stamp
/// is a code point of the planes 4 to 9, which Unicode does not use.
using Stamp = char32_t;
inline constexpr Stamp first_stamp = 0x40000;
inline constexpr std::uint32_t max_characters = 0x20000;  // of one author, erased ones included

constexpr Stamp stamp_of(Author author, std::uint32_t number) {
  return first_stamp + author * max_characters + number;
}
constexpr bool is_stamp(char32_t code) {
  return code >= first_stamp && code < stamp_of(authors.size(), 0);
}
constexpr Author author_of(Stamp stamp) {
  return (stamp - first_stamp) / max_characters;
}
constexpr std::uint32_t number_of(Stamp stamp) {
  return (stamp - first_stamp) % max_characters;
}

/// A character of the text. In a replica, its stamp stands behind it.
struct Character {
  char32_t code = 0;
  Stamp stamp = 0;
  bool operator==(const Character&) const = default;
};
using Characters = std::vector<Character>;

/// Throws std::runtime_error if the text is not UTF-8.
std::u32string code_points(std::string_view text);

/// The text of a replica, and back. Throws std::runtime_error if a character is not in front of its
/// stamp, because a replica must not separate what was inserted together (7c.4).
std::string with_stamps(const Characters& characters);
Characters read_characters(std::string_view text);

/// Replaces `erased` characters at this index.
struct Edit {
  std::size_t at = 0;
  std::size_t erased = 0;
  Characters inserted = {};
};

/// The edits that turn `before` into `after`, one after the other, from left to right.
std::vector<Edit> difference(const Characters& before, const Characters& after);

/// Where a position of `before` is in `after`: behind the nearest character to its left that is
/// still there.
std::size_t map_position(std::size_t position, const Characters& before, const Characters& after);

}  // namespace octet::editor
