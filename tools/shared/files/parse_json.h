#pragma once

#include <nlohmann/json.hpp>
#include <string_view>

namespace octet::lab {

/// If `text` isn't JSON, the result's is_discarded() is true. Use this for large files, since it is
/// compiled with optimization and most of the tools are not.
nlohmann::json parse_json(std::string_view text);

}  // namespace octet::lab
