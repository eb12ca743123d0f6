#include "checker/linearizability/formats/spellings.h"

#include <fmt/format.h>

#include "runtime/trace/json_lines.h"

namespace octet::checker {
namespace {

/// Lets us skip long strings, whose copies would take as much memory as the history itself.
bool could_be_unquoted(std::string_view text) {
  constexpr std::size_t max_word_bytes = 100;
  return text.size() <= max_word_bytes && text.find(' ') == std::string_view::npos;
}

[[noreturn]] void reject_spelling(std::string_view what, std::string_view text) {
  throw trace::ParseError(fmt::format(
      "the {} {:?} occurs with and without quotes; write it the same way everywhere", what, text));
}

}  // namespace

void Spellings::add_key(std::string_view key, bool is_quoted) {
  if (!could_be_unquoted(key)) return;
  const auto first = is_key_quoted_.try_emplace(std::string(key), is_quoted).first;
  if (first->second != is_quoted) reject_spelling("key", key);
}

void Spellings::add_value(std::string_view key, std::string_view value, bool is_quoted) {
  if (!could_be_unquoted(value)) return;
  const auto first =
      is_value_quoted_.try_emplace(fmt::format("{} {}", value, key), is_quoted).first;
  if (first->second != is_quoted) reject_spelling("value", value);
}

}  // namespace octet::checker
