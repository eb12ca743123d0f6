#include "checker/linearizability/explain/value_text.h"

#include <fmt/format.h>

#include <algorithm>

#include "checker/linearizability/operation.h"
#include "runtime/codec/json.h"
#include "runtime/text/utf8.h"

namespace octet::checker {
namespace {

constexpr std::size_t max_length = 60;
constexpr std::size_t context_length = 24;

using codec::to_json;

std::string around(std::string_view text, std::size_t position) {
  const std::size_t begin =
      character_boundary(text, position < context_length ? 0 : position - context_length);
  const std::size_t end =
      character_boundary(text, std::min(text.size(), position + context_length));
  return (begin > 0 ? "..." : "") + to_json(text.substr(begin, end - begin)) +
         (end < text.size() ? "..." : "");
}

}  // namespace

std::string short_text(std::string_view value) {
  if (value == nil) return "nil";
  if (value.size() <= max_length) return to_json(value);
  const std::size_t front = character_boundary(value, context_length);
  const std::size_t back = character_boundary(value, value.size() - context_length);
  return fmt::format("{} ... {} ({} bytes)", to_json(value.substr(0, front)),
                     to_json(value.substr(back)), value.size());
}

std::pair<std::string, std::string> diff_excerpts(std::string_view one, std::string_view other) {
  const bool are_short = one.size() <= max_length && other.size() <= max_length;
  if (are_short || one == nil || other == nil) return {short_text(one), short_text(other)};

  const auto differ = std::ranges::mismatch(one, other);
  const auto position = static_cast<std::size_t>(differ.in1 - one.begin());
  return {around(one, position), around(other, position)};
}

}  // namespace octet::checker
