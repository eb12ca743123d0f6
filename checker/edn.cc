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
    while (place_ < all_.size() && is_space(all_[place_])) ++place_;
    const std::string_view rest = all_.substr(place_);
    if (rest.empty()) return false;
    if (rest.front() == ';') {
      line();
    } else if (rest.starts_with("#_")) {
      place_ += 2;
      ++discard_count;
    } else if (rest.front() == '#' && !rest.starts_with("##")) {  // ##NaN is a number
      while (place_ < all_.size() && !ends_a_word(all_[place_])) ++place_;
    } else if (discard_count > 0) {
      form();
      --discard_count;
    } else {
      return true;
    }
  }
}

bool FormReader::skip(char character) {
  if (!has_next() || all_[place_] != character) return false;
  ++place_;
  return true;
}

std::string_view FormReader::line() {
  const std::size_t begin = place_;
  place_ = std::min(all_.find('\n', place_), all_.size());
  return all_.substr(begin, place_ - begin);
}

Form FormReader::next() {
  if (!has_next()) throw Unreadable("the text ends too early");
  return form();
}

Form FormReader::next_long() {
  if (!has_next() || all_[place_] != '[') return next();
  const std::size_t end = all_.find(']', place_);
  const std::string_view text = all_.substr(place_ + 1, end - place_ - 1);
  const auto has = [&](char character) { return text.find(character) != std::string_view::npos; };
  if (end == std::string_view::npos || has('[') || has('"') || has(';') || has('\\')) return next();
  place_ = end + 1;
  return {Form::Kind::list, text};
}

Form FormReader::form() {
  switch (all_[place_]) {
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
  const std::size_t begin = ++place_;
  for (;; ++place_) {
    place_ = all_.find('"', place_);
    if (place_ == std::string_view::npos) throw Unreadable("a text has no end");
    std::size_t backslashes = 0;
    while (all_[place_ - backslashes - 1] == '\\') ++backslashes;
    if (backslashes % 2 == 0) return all_.substr(begin, place_++ - begin);
  }
}

std::string_view FormReader::in_brackets() {
  const std::size_t begin = place_ + 1;
  std::size_t depth = 0;
  while (place_ < all_.size()) {
    const char found = all_[place_];
    if (found == '"') {
      quoted();
      continue;
    }
    ++place_;
    if (found == ';') line();
    if (found == '\\') ++place_;  // a character such as \]
    if (!is_bracket(found)) continue;
    const bool opens = found == '(' || found == '[' || found == '{';
    depth = opens ? depth + 1 : depth - 1;
    if (depth == 0) return all_.substr(begin, place_ - 1 - begin);
  }
  throw Unreadable("a bracket has no end");
}

Form FormReader::word() {
  const std::size_t begin = place_;
  if (all_[place_] == '\\') place_ = std::min(place_ + 2, all_.size());
  while (place_ < all_.size() && !ends_a_word(all_[place_])) ++place_;
  if (place_ == begin) throw Unreadable("a bracket has no beginning");
  std::string_view text = all_.substr(begin, place_ - begin);
  if (text == "nil") return {};
  if (text.front() == ':') text.remove_prefix(1);
  return {Form::Kind::word, text};
}

}  // namespace octet::checker
