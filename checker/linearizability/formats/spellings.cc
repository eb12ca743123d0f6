#include "checker/linearizability/formats/spellings.h"

#include <fmt/format.h>

#include "checker/edn.h"

namespace octet::checker {
namespace {

/// Replaces a long text by its hash, since copies would take as much memory as the history itself.
std::string short_form(std::string_view text) {
  constexpr std::size_t max_bytes = 100;
  if (text.size() <= max_bytes) return std::string(text);
  return fmt::format("\xff{}", std::hash<std::string_view>()(text));
}

void check_same(std::string_view first, std::string_view notation, std::string_view what,
                std::string_view text) {
  if (first == notation) return;
  throw ParseError(fmt::format("the {} {:?} occurs {}; write it the same way everywhere", what,
                               text, difference_between(first, notation)));
}

}  // namespace

void Spellings::add_key(std::string_view key, std::string_view notation) {
  const auto first = key_notations_.try_emplace(short_form(key), notation).first;
  check_same(first->second, notation, "key", key);
}

void Spellings::add_value(std::string_view key, std::string_view value, std::string_view notation) {
  const std::string name = fmt::format("{}\xfe{}", short_form(value), short_form(key));
  const auto first = value_notations_.try_emplace(name, notation).first;
  check_same(first->second, notation, "value", value);
}

}  // namespace octet::checker
