#include "checker/edn.h"

#include <algorithm>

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

}  // namespace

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
  offset_ = std::min(input_.find('\n', offset_), input_.size());
  return input_.substr(begin, offset_ - begin);
}

Form FormReader::next() {
  if (!has_next()) throw ParseError("unexpected end of input");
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
    if (offset_ == std::string_view::npos) throw ParseError("unterminated string");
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
  throw ParseError("missing closing bracket");
}

Form FormReader::word() {
  const std::size_t begin = offset_;
  // A character literal, such as \], includes the next character whatever it is.
  if (input_[offset_] == '\\') offset_ = std::min(offset_ + 2, input_.size());
  while (offset_ < input_.size() && !ends_a_word(input_[offset_])) ++offset_;
  if (offset_ == begin) throw ParseError("unexpected closing bracket");

  std::string_view text = input_.substr(begin, offset_ - begin);
  if (text == "nil") return {};
  if (text.front() == ':') text.remove_prefix(1);
  return {Form::Kind::word, text};
}

}  // namespace octet::checker
