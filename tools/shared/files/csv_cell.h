#pragma once

#include <regex>
#include <string>

namespace octet::lab {

/// Escapes a CSV cell, guarding against formula injection through student-chosen names. We also
/// check after each semicolon, which spreadsheets treat as a separator in some locales.
inline std::string csv_cell(const std::string& content) {
  static const std::regex formula("(^|;)([=+@\t\r-])");
  std::string text = std::regex_replace(content, formula, "$1'$2");

  if (text.find_first_of(",\"\n") == std::string::npos) return text;
  std::string quoted = "\"";
  for (const char character : text) quoted += character == '"' ? "\"\"" : std::string(1, character);
  return quoted + '"';
}

}  // namespace octet::lab
