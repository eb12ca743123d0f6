#include "graders/harness/sandbox/memory/poison.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <charconv>

namespace octet::grading::poison {
namespace {

// How far a counter can have moved from the pattern. With these limits, a random number is mistaken
// for poison about once in two billion times if it has 64 bits, and once in ten million if it
// has 32.
constexpr std::uint64_t max_drift_of_64_bits = std::uint64_t{1} << 32;
constexpr std::uint64_t max_drift_of_32_bits = 200;

bool is_near(std::uint64_t number, std::uint64_t pattern) {
  const auto distance = [&](std::uint64_t to) { return std::min(number - to, to - number); };
  const auto as_int = static_cast<std::int64_t>(static_cast<std::int32_t>(pattern));
  return distance(pattern) <= max_drift_of_64_bits ||
         distance(pattern >> 32) <= max_drift_of_32_bits ||
         distance(static_cast<std::uint64_t>(as_int)) <= max_drift_of_32_bits;
}

/// Whether `word` is a decimal or hexadecimal number near the pattern.
bool is_poisoned_number(std::string_view word, std::uint64_t pattern) {
  const bool is_negative = word.starts_with('-');
  const bool is_hex = word.starts_with("0x");
  if (is_negative) word.remove_prefix(1);
  if (is_hex) word.remove_prefix(2);

  std::uint64_t number = 0;
  const char* const end = word.data() + word.size();
  const auto parsed = std::from_chars(word.data(), end, number, is_hex ? 16 : 10);
  return parsed.ec == std::errc() && parsed.ptr == end &&
         is_near(is_negative ? -number : number, pattern);
}

std::string find_number(std::string_view text, std::uint64_t pattern) {
  const auto continues_word = [&](std::size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
  };

  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end) {
    end = begin + 1;
    if (text[begin] != '-' && !continues_word(begin)) continue;
    while (continues_word(end)) ++end;

    const std::string_view word = text.substr(begin, end - begin);
    if (is_poisoned_number(word, pattern)) return fmt::format("the number {}", word);
  }
  return {};
}

/// Looks for four bytes of the pattern in a row, escaped as in C++ or as in JSON.
std::string find_bytes(std::string_view text, std::uint64_t pattern) {
  for (const char* const prefix : {"\\x", "\\u00"}) {
    const std::string byte = fmt::format("{}{:02x}", prefix, pattern & 0xff);
    if (text.find(byte + byte + byte + byte) != text.npos) return "the repeated byte " + byte;
  }
  return {};
}

}  // namespace

std::string find_in(std::string_view text, std::uint64_t pattern) {
  const std::string number = find_number(text, pattern);
  return number.empty() ? find_bytes(text, pattern) : number;
}

}  // namespace octet::grading::poison
