#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Limits on the JSON in files that users give us. Check them before parsing.
namespace octet {

/// Copying, comparing and printing a parsed value are recursive.
inline constexpr std::size_t max_json_depth = 500;

/// An object that keeps its fields in order takes quadratic time to parse.
inline constexpr std::size_t max_json_fields = 20'000;

/// Parsing can take 30 times as much memory.
inline constexpr std::size_t max_json_line_megabytes = 10;

/// If `json` exceeds a limit, returns the rest of a sentence about it, such as "is nested too
/// deeply; the limit is 500 levels". The text doesn't have to be valid.
inline std::optional<std::string> exceeded_json_limit(std::string_view json) {
  std::vector<std::size_t> field_counts;  // of each object or array that is still open
  bool is_in_string = false;

  for (std::size_t i = 0; i < json.size(); ++i) {
    const char byte = json[i];
    if (byte == '"') is_in_string = !is_in_string;
    if (is_in_string) {
      if (byte == '\\') ++i;
      continue;
    }

    if (byte == '[' || byte == '{') {
      field_counts.push_back(0);
      if (field_counts.size() <= max_json_depth) continue;
      return "is nested too deeply; the limit is " + std::to_string(max_json_depth) + " levels";
    }
    if (field_counts.empty()) continue;

    if (byte == ']' || byte == '}') field_counts.pop_back();
    if (byte == ':' && ++field_counts.back() > max_json_fields) {
      return "has too large an object; the limit is " + std::to_string(max_json_fields) + " fields";
    }
  }
  return std::nullopt;
}

/// Like exceeded_json_limit(), for one line of a trace or a history.
inline std::optional<std::string> exceeded_json_line_limit(std::string_view line) {
  if (line.size() <= max_json_line_megabytes * 1'000'000) return exceeded_json_limit(line);
  return "is too long; the limit is " + std::to_string(max_json_line_megabytes) + " MB";
}

}  // namespace octet
