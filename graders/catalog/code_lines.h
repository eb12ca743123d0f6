#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// Helpers that treat the lines of a diff and those of a source file alike.
namespace octet::variants {

using Lines = std::vector<std::string>;

inline std::string_view trim(std::string_view text) {
  const auto begin = text.find_first_not_of(" \t\r");
  if (begin == std::string_view::npos) return {};
  return text.substr(begin, text.find_last_not_of(" \t\r") - begin + 1);
}

inline Lines split(std::string_view text, char separator) {
  Lines parts;
  while (true) {
    const auto end = text.find(separator);
    parts.emplace_back(text.substr(0, end));
    if (end == std::string_view::npos) return parts;
    text.remove_prefix(end + 1);
  }
}

/// Strips indentation and comments so that lines can be compared.
inline std::string_view code_of(std::string_view line) {
  line = trim(line);
  if (line.starts_with("//")) return {};
  return trim(line.substr(0, line.find("  //")));
}

inline std::ptrdiff_t indentation_of(std::string_view line) {
  return static_cast<std::ptrdiff_t>(line.find_first_not_of(' '));
}

}  // namespace octet::variants
