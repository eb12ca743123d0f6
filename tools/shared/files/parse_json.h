#pragma once

#include <nlohmann/json.hpp>
#include <string_view>

namespace octet::lab {

/// Returns a discarded value if `text` isn't JSON. Unlike the rest of the tools, this is optimized.
nlohmann::json parse_json(std::string_view text);

}  // namespace octet::lab
