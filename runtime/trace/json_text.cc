#include "runtime/trace/json_text.h"

#include <algorithm>

namespace octet::trace {
namespace {

/// Returns the position of the quotation mark that closes the one at `begin`.
std::size_t end_of_string(std::string_view json, std::size_t begin) {
  for (std::size_t at = json.find('"', begin + 1); at != json.npos; at = json.find('"', at + 1)) {
    std::size_t backslashes = 0;
    while (json[at - backslashes - 1] == '\\') ++backslashes;
    if (backslashes % 2 == 0) return at;
  }
  return json.size();
}

/// Returns the length of the key or value with which `json` begins.
std::size_t first_length(std::string_view json) {
  std::size_t depth = 0;
  for (std::size_t i = 0; i < json.size(); ++i) {
    const char byte = json[i];
    if (byte == '"') {
      i = end_of_string(json, i);
    } else if (byte == '[' || byte == '{') {
      ++depth;
    } else if (depth > 0) {
      if (byte == ']' || byte == '}') --depth;
    } else if (byte == ',' || byte == ':') {
      return i;
    }
  }
  return json.size();
}

std::string_view take_first(std::string_view& json) {
  const std::string_view first = json.substr(0, first_length(json));
  json.remove_prefix(std::min(first.size() + 1, json.size()));
  return first;
}

}  // namespace

std::vector<JsonItem> items_of(std::string_view json) {
  const bool is_object = json.starts_with('{');
  if (json.size() < 2 || (!is_object && !json.starts_with('['))) return {};

  std::vector<JsonItem> items;
  for (json = json.substr(1, json.size() - 2); !json.empty();) {
    const std::string_view key = is_object ? take_first(json) : "";
    items.push_back({key, take_first(json)});
  }
  return items;
}

bool has_value(std::string_view json, std::string_view value) {
  if (value.size() > 2 && value.starts_with('{')) value = value.substr(1, value.size() - 2);

  const auto is_at = [&](std::size_t position, std::string_view delimiters) {
    return position >= json.size() || delimiters.contains(json[position]);
  };
  for (std::size_t at = json.find(value); at != json.npos; at = json.find(value, at + 1)) {
    if (is_at(at - 1, "{[,:") && is_at(at + value.size(), "}],")) return true;
  }
  return false;
}

}  // namespace octet::trace
