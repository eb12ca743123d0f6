#include "checker/linearizability/explain/value_text.h"

#include <fmt/format.h>

#include <algorithm>

#include "runtime/codec/json.h"
#include "runtime/utf8.h"

namespace octet::checker {
namespace {

constexpr std::size_t longest = 60;
constexpr std::size_t part = 24;

std::string in_quotes(std::string_view text) {
  std::string out;
  codec::write_json_string(out, text);
  return out;
}

std::string around(std::string_view text, std::size_t position) {
  const std::size_t begin = character_boundary(text, position < part ? 0 : position - part);
  const std::size_t end = character_boundary(text, std::min(text.size(), position + part));
  return (begin > 0 ? "..." : "") + in_quotes(text.substr(begin, end - begin)) +
         (end < text.size() ? "..." : "");
}

}  // namespace

std::string short_text(std::string_view value) {
  if (value.size() <= longest) return in_quotes(value);
  const std::size_t front = character_boundary(value, part);
  const std::size_t back = character_boundary(value, value.size() - part);
  return fmt::format("{} ... {} ({} bytes)", in_quotes(value.substr(0, front)),
                     in_quotes(value.substr(back)), value.size());
}

std::pair<std::string, std::string> short_where_they_differ(std::string_view one,
                                                            std::string_view other) {
  if (one.size() <= longest && other.size() <= longest) return {in_quotes(one), in_quotes(other)};
  const auto differ = std::ranges::mismatch(one, other);
  const auto position = static_cast<std::size_t>(differ.in1 - one.begin());
  return {around(one, position), around(other, position)};
}

}  // namespace octet::checker
