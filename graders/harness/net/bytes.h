#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace octet::grading {

inline constexpr std::size_t kibibyte = 1 << 10;
inline constexpr std::size_t mebibyte = 1 << 20;

/// Shows bytes in quotes: "\x00\x05hello\r\n". After `max` bytes it gives only their number.
std::string show(std::string_view bytes, std::size_t max = 48);

/// The first difference between two byte strings: "byte 17 is "b", expected "a"", or which of them
/// ends first. Empty if they are equal.
std::string difference(std::string_view actual, std::string_view expected);

}  // namespace octet::grading
