#pragma once

#include <string_view>
#include <vector>

namespace octet::trace {

struct JsonItem {
  std::string_view key;  // as it is written, with its quotation marks; empty in an array
  std::string_view value;
};

/// Splits an object or an array into its items, which refer to `json`. Returns none for any other
/// value. We compare thousands of nearly equal states, and this lets us skip their equal parts
/// without building a tree. The text must be compact, as it is in a Trace.
std::vector<JsonItem> items_of(std::string_view json);

/// Whether `value` is `json` itself or nested in it. An object also matches one with more fields.
bool has_value(std::string_view json, std::string_view value);

}  // namespace octet::trace
