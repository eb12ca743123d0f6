#pragma once

#include <string_view>

namespace octet::lab {

/// Whether source code is in UTF-16, which no compiler reads. Its first four bytes then consist of
/// ASCII characters padded with zeros, after an optional byte order mark.
inline bool is_utf16(std::string_view source) {
  if (source.size() < 4) return false;
  const auto is_padded = [&](std::size_t at) { return (source[at] == 0) != (source[at + 1] == 0); };
  const bool has_mark = source.starts_with("\xff\xfe") || source.starts_with("\xfe\xff");
  return (has_mark || is_padded(0)) && is_padded(2);
}

}  // namespace octet::lab
