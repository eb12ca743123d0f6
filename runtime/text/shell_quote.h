#pragma once

#include <string>

namespace octet {

/// Quotes an arbitrary string, such as a student-chosen file name, as a single shell word.
inline std::string shell_quote(const std::string& text) {
  std::string word = "'";
  for (const char character : text) word += character == '\'' ? "'\\''" : std::string(1, character);
  return word + "'";
}

}  // namespace octet
