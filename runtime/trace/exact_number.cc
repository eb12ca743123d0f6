#include "runtime/trace/exact_number.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>

#include "runtime/parse.h"

namespace octet::trace {
namespace {

std::string_view take_digits(std::string_view& text) {
  const std::string_view digits = text.substr(0, text.find_first_not_of("0123456789"));
  text.remove_prefix(digits.size());
  return digits;
}

/// Removes the first character of `text` if it is one of `choices`.
bool take_one_of(std::string_view& text, std::string_view choices) {
  if (text.empty() || !choices.contains(text.front())) return false;
  text.remove_prefix(1);
  return true;
}

/// Formats `digits` × 10^`exponent`, where the digits neither begin nor end with a zero.
std::string decimal_text(std::string digits, std::int64_t exponent) {
  constexpr std::int64_t max_zeros = 40;
  const std::int64_t point = std::ssize(digits) + exponent;

  if (exponent > max_zeros || point < -max_zeros) return fmt::format("{}e{}", digits, exponent);
  if (exponent >= 0) return digits + std::string(exponent, '0');
  if (point <= 0) return "0." + std::string(-point, '0') + digits;
  return digits.insert(point, ".");
}

}  // namespace

std::optional<std::string> exact_number(std::string_view text) {
  const bool is_negative = text.starts_with('-');
  take_one_of(text, "+-");

  const std::string_view whole = take_digits(text);
  if (whole.empty() || (whole.size() > 1 && whole.front() == '0')) return std::nullopt;
  const std::string_view fraction = take_one_of(text, ".") ? take_digits(text) : "";

  std::int64_t exponent = 0;
  if (take_one_of(text, "eE")) {
    const int sign = text.starts_with('-') ? -1 : 1;
    take_one_of(text, "+-");
    const std::optional<std::int32_t> size = to_integer<std::int32_t>(take_digits(text));
    if (!size) return std::nullopt;
    exponent = sign * *size;
  }
  if (!text.empty()) return std::nullopt;

  const std::string digits = std::string(whole).append(fraction);
  const std::size_t first = digits.find_first_not_of('0');
  if (first == std::string::npos) return "0";

  const std::size_t end = digits.find_last_not_of('0') + 1;
  exponent += static_cast<std::int64_t>(digits.size() - end) - std::ssize(fraction);
  return (is_negative ? "-" : "") + decimal_text(digits.substr(first, end - first), exponent);
}

}  // namespace octet::trace
