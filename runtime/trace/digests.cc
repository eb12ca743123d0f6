#include "runtime/trace/digests.h"

#include <fmt/format.h>

#include <charconv>
#include <cstddef>

namespace octet::trace {
namespace {

constexpr std::string_view opening = R"({"bytes":")";
constexpr std::string_view closing = R"("})";
constexpr std::size_t shown_digits = 8;

/// Consumes and unescapes one byte of a string written by codec::write_json_string().
unsigned char take_byte(std::string_view& text) {
  constexpr std::string_view names = "bfnrt";
  constexpr std::string_view escaped = "\b\f\n\r\t";
  unsigned char byte = static_cast<unsigned char>(text.front());
  std::size_t length = 1;
  if (text.starts_with("\\u00") && text.size() >= 6) {
    std::from_chars(text.data() + 4, text.data() + 6, byte, 16);
    length = 6;
  } else if (byte == '\\' && text.size() >= 2) {
    const std::size_t name = names.find(text[1]);
    byte = static_cast<unsigned char>(name == std::string_view::npos ? text[1] : escaped[name]);
    length = 2;
  }
  text.remove_prefix(length);
  return byte;
}

}  // namespace

std::string with_short_digests(std::string_view json) {
  std::string out;
  for (std::size_t at = 0; (at = json.find(opening)) != std::string_view::npos;) {
    std::string_view rest = json.substr(at + opening.size());
    std::string digits;
    while (!rest.empty() && rest.front() != '"') digits += fmt::format("{:02x}", take_byte(rest));

    const bool is_digest = digits.size() > shown_digits && rest.starts_with(closing);
    const std::size_t length = json.size() - rest.size() + (is_digest ? closing.size() : 0);
    out += json.substr(0, is_digest ? at : length);
    if (is_digest) out += digits.substr(0, shown_digits);
    json.remove_prefix(length);
  }
  return out.append(json);
}

}  // namespace octet::trace
