#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace octet::trace {

/// Returns a line of `json` in the compact form that a Trace holds, or nullopt if it isn't valid or
/// exceeds a limit in text/json_limits.h. This is several times faster than parsing and printing it
/// with nlohmann::json, and has the same result except that a repeated key stays and no number is
/// rounded.
std::optional<std::string> compact_json(std::string_view json);

/// Tells the user where a line of invalid JSON goes wrong.
std::string json_syntax_problem(std::string_view json);

}  // namespace octet::trace
