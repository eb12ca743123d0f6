#include "checker/edn.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "runtime/parse.h"
#include "runtime/trace/exact_number.h"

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
  const bool has_suffix = word.ends_with('N') || word.ends_with('M');  // of arbitrary precision
  return trace::exact_number(word.substr(0, word.size() - (has_suffix ? 1 : 0)))
      .value_or(std::string(word));
}

bool is_plain_word(const Form& form) {
  return form.kind == Form::Kind::word && !form.is_keyword;
}

}  // namespace

bool is_nil(const Form& form) {
  return form.kind == Form::Kind::nil || (is_plain_word(form) && form.text == "null");
}

std::optional<std::int64_t> integer_of(const Form& form) {
  if (form.kind != Form::Kind::word) return std::nullopt;
  return to_integer<std::int64_t>(form.text);
}

std::string canonical_text(const Form& form) {
  if (is_plain_word(form)) return canonical_word(form.text);
  if (form.is_keyword) return std::string(form.text);
  if (form.kind != Form::Kind::text) {
    throw ParseError("a key or value must be a number, a string or a keyword");
  }
  if (!form.text.contains('\\')) return std::string(form.text);

  const auto text =
      nlohmann::json::parse(fmt::format("\"{}\"", form.text), nullptr, /*allow_exceptions=*/false);
  if (!text.is_string()) throw ParseError("strings may use only JSON escape sequences");
  return text.get<std::string>();
}

std::string notation_of(const Form& form) {
  std::string notation(form.tag);
  if (form.kind == Form::Kind::text) notation += '"';
  if (form.is_keyword) notation += ':';
  return notation;
}

std::string_view difference_between(std::string_view notation, std::string_view other) {
  if (notation.ends_with('"') != other.ends_with('"')) return "with and without quotes";
  if (notation.ends_with(':') != other.ends_with(':')) return "with and without a colon";
  return "with different tags";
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
      tag_ = std::string_view(rest.begin(), std::ranges::find_if(rest, ends_a_word));
      offset_ += tag_.size();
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
  tag_ = {};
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
  if (!has_next()) throw TruncatedInput("unexpected end of input");
  return form();
}

Form FormReader::next_long() {
  if (!has_next() || input_[offset_] != '[') return next();

  // Without nesting, strings, comments or escapes, the list ends at the first closing bracket.
  const std::size_t end = input_.find(']', offset_);
  const std::string_view text = input_.substr(offset_ + 1, end - offset_ - 1);
  const auto has = [&](char character) { return text.contains(character); };
  if (end == std::string_view::npos || has('[') || has('"') || has(';') || has('\\')) return next();

  offset_ = end + 1;
  return {.kind = Form::Kind::list, .text = text, .tag = std::exchange(tag_, {})};
}

Form FormReader::form() {
  Form found = untagged_form();
  found.tag = std::exchange(tag_, {});
  return found;
}

Form FormReader::untagged_form() {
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
    if (offset_ == std::string_view::npos) throw TruncatedInput("unterminated string");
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
  throw TruncatedInput("missing closing bracket");
}

Form FormReader::word() {
  const std::size_t begin = offset_;
  // A character literal, such as \], includes the next character whatever it is.
  if (input_[offset_] == '\\') offset_ = std::min(offset_ + 2, input_.size());
  while (offset_ < input_.size() && !ends_a_word(input_[offset_])) ++offset_;
  if (offset_ == begin) throw SyntaxError("unexpected closing bracket");

  std::string_view text = input_.substr(begin, offset_ - begin);
  if (text == "nil") return {};
  const bool is_keyword = text.front() == ':';
  if (is_keyword) text.remove_prefix(1);
  return {.kind = Form::Kind::word, .text = text, .is_keyword = is_keyword};
}

}  // namespace octet::checker
