#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "runtime/codec/json.h"
#include "runtime/text/description.h"

namespace octet::grading {

/// Like quote(), for bytes that may be long or binary. The text is then a readable prefix and the
/// size, while the explanation still follows the whole value.
inline Description quote_briefly(std::string_view bytes) {
  constexpr std::size_t max_length = 40;
  constexpr std::size_t max_prefix = 16;

  std::string text = codec::to_json(bytes.substr(0, max_length));
  if (text.size() > max_length) {
    const std::string_view start = bytes.substr(0, max_prefix);
    const auto end = std::ranges::find_if(start, [](char c) { return c < ' ' || c > '~'; });
    text = fmt::format("\"{}...\" of {} bytes", std::string_view(start.begin(), end), bytes.size());
  }
  return {std::move(text), {.values = {std::string(bytes)}}};
}

}  // namespace octet::grading
