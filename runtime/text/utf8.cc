#include "runtime/text/utf8.h"

#include <array>
#include <locale>

namespace octet {
namespace {

using Converter = std::codecvt<char32_t, char8_t, std::mbstate_t>;

const Converter& converter() {
  static const auto& facet = std::use_facet<Converter>(std::locale::classic());
  return facet;
}

}  // namespace

std::optional<Character> first_character(std::string_view text) {
  const auto* const begin = reinterpret_cast<const char8_t*>(text.data());
  if (!text.empty() && *begin < 0x80)
    return Character{static_cast<char32_t>(text.front()), 1};  // the common case

  std::mbstate_t state{};
  const char8_t* rest = nullptr;
  char32_t code = 0;
  char32_t* end = nullptr;
  converter().in(state, begin, begin + text.size(), rest, &code, &code + 1, end);
  if (end == &code) return std::nullopt;
  return Character{code, static_cast<std::size_t>(rest - begin)};
}

std::size_t character_boundary(std::string_view text, std::size_t offset) {
  if (offset >= text.size()) return text.size();
  for (std::size_t back = 1; back <= 3 && back <= offset; ++back) {
    const auto character = first_character(text.substr(offset - back));
    if (character && character->bytes > back) return offset - back;
  }
  return offset;
}

std::string utf8(std::u32string_view codes) {
  std::string text;
  for (const char32_t code : codes) {
    std::mbstate_t state{};
    const char32_t* rest = nullptr;
    std::array<char8_t, 4> bytes{};
    char8_t* end = nullptr;
    converter().out(state, &code, &code + 1, rest, bytes.data(), bytes.data() + bytes.size(), end);
    text.append(bytes.data(), end);
  }
  return text;
}

}  // namespace octet
