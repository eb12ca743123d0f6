#include "graders/harness/source/tokens.h"

#include <algorithm>
#include <cctype>
#include <string>

namespace octet::source {
namespace {

constexpr std::string_view two_char_operators[] = {
    "::", "->", "&&", "||", "==", "!=", "<=", ">=", "<<",
    "+=", "-=", "*=", "/=", "%=", "|=", "++", "--"};

bool is_part_of_word(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) || c == '_';
}

/// Returns the offset just past the first `end` at or after `begin`, or code.size().
std::size_t length_to(std::string_view end, std::string_view code, std::size_t begin) {
  const std::size_t found = code.find(end, begin);
  return found == std::string_view::npos ? code.size() : found + end.size();
}

/// Returns the length of the leading whitespace or comment.
std::size_t length_of_gap(std::string_view code) {
  if (code.starts_with("//")) return length_to("\n", code, 2);
  if (code.starts_with("/*")) return length_to("*/", code, 2);
  return std::min(code.find_first_not_of(" \t\r\n"), code.size());
}

std::size_t length_of_directive(std::string_view code) {
  std::size_t end = code.find('\n');
  while (end != std::string_view::npos && code[end - 1] == '\\') end = code.find('\n', end + 1);
  code = code.substr(0, end);
  return code.substr(0, code.find("  //")).find_last_not_of(' ') + 1;
}

std::size_t length_of_quote(std::string_view code) {
  std::size_t end = 1;
  while (end < code.size() && code[end] != code[0] && code[end] != '\n')
    end += code[end] == '\\' ? 2 : 1;
  return std::min(end + 1, code.size());
}

std::size_t length_of_token(std::string_view code) {
  if (code[0] == '#') return length_of_directive(code);
  if (code[0] == '"' || code[0] == '\'') return length_of_quote(code);

  for (const std::string_view raw : {"R\"", "LR\"", "uR\"", "UR\"", "u8R\""}) {
    if (!code.starts_with(raw)) continue;
    const std::string delimiter(code.substr(raw.size(), code.find('(') - raw.size()));
    return length_to(")" + delimiter + "\"", code, raw.size());
  }

  if (is_part_of_word(code[0])) {
    const bool is_number = std::isdigit(static_cast<unsigned char>(code[0]));
    const auto continues_word = [&](char c) {
      return is_part_of_word(c) || (is_number && (c == '\'' || c == '.'));  // as in 10'000 or 1.5
    };
    return static_cast<std::size_t>(std::ranges::find_if_not(code, continues_word) - code.begin());
  }
  return std::ranges::contains(two_char_operators, code.substr(0, 2)) ? 2 : 1;
}

}  // namespace

bool Token::is_word() const {
  return is_part_of_word(text[0]);
}

std::vector<Token> tokens_of(std::string_view source) {
  std::vector<Token> tokens;
  std::vector<std::size_t> open;  // unmatched opening brackets
  while (true) {
    while (const std::size_t gap = length_of_gap(source)) source.remove_prefix(gap);
    if (source.empty()) return tokens;

    const std::string_view text = source.substr(0, length_of_token(source));
    source.remove_prefix(text.size());

    if (text == "(" || text == "[" || text == "{") open.push_back(tokens.size());
    if ((text == ")" || text == "]" || text == "}") && !open.empty()) {
      tokens[open.back()].enclosed = tokens.size() - open.back();
      open.pop_back();
    }

    tokens.push_back({text});
  }
}

std::string_view spelling(Tokens code) {
  if (code.empty()) return {};
  const std::string_view last = code.back().text;
  return {code.front().text.data(), last.data() + last.size()};
}

std::size_t find(Tokens code, std::string_view text) {
  std::size_t at = 0;
  while (at < code.size() && code[at].text != text) at = after(code, at);
  return std::min(at, code.size());
}

}  // namespace octet::source
