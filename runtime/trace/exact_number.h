#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace octet::trace {

/// Returns the one spelling that all decimal numbers of this value share, without ever rounding:
/// +1.50, 15e-1 and 1.5 become 1.5. Returns nullopt if `text` isn't such a number, or has a leading
/// zero, which may mean octal.
std::optional<std::string> exact_number(std::string_view text);

}  // namespace octet::trace
