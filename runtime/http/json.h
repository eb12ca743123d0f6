#pragma once

#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string>
#include <string_view>

namespace octet::http {

/// Parses untrusted JSON, limiting the nesting depth to 32 because copying or comparing a deeper
/// value could overflow the stack. Throws std::invalid_argument or nlohmann::json::exception.
inline nlohmann::json parse_untrusted_json(std::string_view text) {
  constexpr int max_depth = 32;

  int depth = 0;
  bool is_in_string = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '"') is_in_string = !is_in_string;
    if (is_in_string) {
      if (text[i] == '\\') ++i;
      continue;
    }
    if (text[i] == ']' || text[i] == '}') --depth;
    if (text[i] == '[' || text[i] == '{') ++depth;
    if (depth > max_depth) {
      throw std::invalid_argument("the JSON exceeds the limit of " + std::to_string(max_depth) +
                                  " levels of nesting");
    }
  }
  return nlohmann::json::parse(text);
}

}  // namespace octet::http
