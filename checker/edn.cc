#include "checker/edn.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "runtime/parse.h"

namespace octet::checker {
namespace {

bool is_space(char character) {
  return character == ' ' || character == ',' || (character >= '\t' && character <= '\r');
}

bool is_bracket(char character) {
  return character == '[' || character == ']' || character == '{' || character == '}' ||
         character == '(' || character == ')';
}

bool ends_a_word(char character) {
  return is_space(character) || is_bracket(character) || character == '"' || character == ';';
}

bool is_line_break(char character) {
  return character == '\n' || character == '\r';
}

std::string canonical_word(std::string_view word) {
  const bool is_number = word.find_first_not_of("+-0123456789.eEN") == std::string_view::npos &&
                         word.find_first_of("0123456789") <= 1;
  if (!is_number) return std::string(word);

  if (word.starts_with('+')) word.remove_prefix(1);
  if (word.ends_with('N')) word.remove_suffix(1);
  if (word.find_first_of(".eE") == std::string_view::npos) return std::string(word);

  const auto number = nlohmann::json::parse(word, nullptr, /*allow_exceptions=*/false);
  if (!number.is_number()) return std::string(word);
  const auto value = number.get<double>();
  return std::trunc(value) == value ? fmt::format("{:.0f}", value) : fmt::format("{}", value);
}

}  // namespace

bool is_nil(const Form& form) {
  return form.kind == Form::Kind::nil || (form.kind == Form::Kind::word && form.text == "null");
}

std::optional<std::int64_t> integer_of(const Form& form) {
  if (form.kind != Form::Kind::word) return std::nullopt;
  return to_integer<std::int64_t>(form.text);
}

std::string canonical_text(const Form& form) {
  if (form.kind == Form::Kind::word) return canonical_word(form.text);
  if (form.kind != Form::Kind::text) {
    throw ParseError("a key or value must be a number, a string or a keyword");
  }
  if (form.text.find('\\') == std::string_view::npos) return std::string(form.text);

  const auto text =
      nlohmann::json::parse(fmt::format("\"{}\"", form.text), nullptr, /*allow_exceptions=*/false);
  if (!text.is_string()) throw ParseError("strings may use only JSON escape sequences");
  return text.get<std::string>();
}

bool FormReader::has_next() {
  for (std::size_t discard_count = 0;;) {
    while (offset_ < input_.size() && is_space(input_[offset_])) ++offset_;
    const std::string_view rest = input_.substr(offset_);
    if (rest.empty()) return false;

    if (rest.front() == ';') {
      line();
    } else if (rest.starts_with("#_")) {
      offset_ += 2;
      ++discard_count;
    } else if (rest.front() == '#' && !rest.starts_with("##")) {  // ##NaN is a number
      while (offset_ < input_.size() && !ends_a_word(input_[offset_])) ++offset_;
    } else if (discard_count > 0) {
      form();
      --discard_count;
    } else {
      return true;
    }
  }
}

bool FormReader::skip(char character) {
  if (!has_next() || input_[offset_] != character) return false;
  ++offset_;
  return true;
}

std::string_view FormReader::line() {
  const std::size_t begin = offset_;
  while (offset_ < input_.size() && !is_line_break(input_[offset_])) ++offset_;
  return input_.substr(begin, offset_ - begin);
}

bool FormReader::skip_line_break() {
  if (offset_ == input_.size() || !is_line_break(input_[offset_])) return false;
  ++offset_;
  return true;
}

Form FormReader::next() {
  if (!has_next()) throw SyntaxError("unexpected end of input");
  return form();
}

Form FormReader::next_long() {
  if (!has_next() || input_[offset_] != '[') return next();

  // Without nesting, strings, comments or escapes, the list ends at the first closing bracket.
  const std::size_t end = input_.find(']', offset_);
  const std::string_view text = input_.substr(offset_ + 1, end - offset_ - 1);
  const auto has = [&](char character) { return text.find(character) != std::string_view::npos; };
  if (end == std::string_view::npos || has('[') || has('"') || has(';') || has('\\')) return next();

  offset_ = end + 1;
  return {Form::Kind::list, text};
}

Form FormReader::form() {
  switch (input_[offset_]) {
    case '"':
      return {Form::Kind::text, quoted()};
    case '{':
      return {Form::Kind::map, in_brackets()};
    case '[':
    case '(':
      return {Form::Kind::list, in_brackets()};
    default:
      return word();
  }
}

std::string_view FormReader::quoted() {
  const std::size_t begin = ++offset_;
  for (;; ++offset_) {
    offset_ = input_.find('"', offset_);
    if (offset_ == std::string_view::npos) throw SyntaxError("unterminated string");
    // A quote ends the string unless an odd number of backslashes escapes it.
    std::size_t backslashes = 0;
    while (input_[offset_ - backslashes - 1] == '\\') ++backslashes;
    if (backslashes % 2 == 0) return input_.substr(begin, offset_++ - begin);
  }
}

std::string_view FormReader::in_brackets() {
  const std::size_t begin = offset_ + 1;
  std::size_t depth = 0;
  while (offset_ < input_.size()) {
    const char found = input_[offset_];
    if (found == '"') {
      quoted();
      continue;
    }

    ++offset_;
    if (found == ';') line();
    if (found == '\\') ++offset_;  // character literal, such as \]
    if (!is_bracket(found)) continue;

    const bool opens = found == '(' || found == '[' || found == '{';
    depth = opens ? depth + 1 : depth - 1;
    if (depth == 0) return input_.substr(begin, offset_ - 1 - begin);
  }
  throw SyntaxError("missing closing bracket");
}

Form FormReader::word() {
  const std::size_t begin = offset_;
  // A character literal, such as \], includes the next character whatever it is.
  if (input_[offset_] == '\\') offset_ = std::min(offset_ + 2, input_.size());
  while (offset_ < input_.size() && !ends_a_word(input_[offset_])) ++offset_;
  if (offset_ == begin) throw SyntaxError("unexpected closing bracket");

  std::string_view text = input_.substr(begin, offset_ - begin);
  if (text == "nil") return {};
  if (text.front() == ':') text.remove_prefix(1);
  return {Form::Kind::word, text};
}

}  // namespace octet::checker
