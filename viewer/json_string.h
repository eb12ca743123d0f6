#pragma once

#include <string>
#include <string_view>

namespace octet::view {

/// Appends `text` to `json` as a string, with U+FFFD in place of invalid UTF-8. This is quick for
/// a text that is mostly ASCII, such as a whole trace.
void append_json_string(std::string& json, std::string_view text);

}  // namespace octet::view
