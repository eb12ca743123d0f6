#include "viewer/json_string.h"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace octet::view {
namespace {

bool is_printable_ascii(char byte) {
  return ' ' <= byte && byte <= '~';
}

void append_printable_ascii(std::string& json, std::string_view text) {
  const auto escape = [text, size = json.size()](char* bytes, std::size_t /*room*/) mutable {
    for (const char byte : text) {
      if (byte == '"' || byte == '\\') bytes[size++] = '\\';
      bytes[size++] = byte;
    }
    return size;
  };
  json.resize_and_overwrite(json.size() + 2 * text.size(), escape);
}

void append_other_bytes(std::string& json, std::string_view text) {
  using Json = nlohmann::ordered_json;
  const std::string quoted =
      Json(text).dump(/*indent=*/-1, ' ', /*ensure_ascii=*/false, Json::error_handler_t::replace);
  json.append(quoted, 1, quoted.size() - 2);
}

}  // namespace

void append_json_string(std::string& json, std::string_view text) {
  json.reserve(json.size() + 2 * text.size());  // memory that stays untouched costs nothing
  json += '"';

  while (!text.empty()) {
    const bool is_ascii = is_printable_ascii(text.front());
    const auto end =
        std::ranges::find_if(text, [&](char byte) { return is_printable_ascii(byte) != is_ascii; });
    const std::string_view stretch(text.begin(), end);
    text.remove_prefix(stretch.size());

    if (is_ascii) {
      append_printable_ascii(json, stretch);
    } else if (stretch == "\n") {
      json += "\\n";
    } else {
      append_other_bytes(json, stretch);
    }
  }
  json += '"';
}

}  // namespace octet::view
