#pragma once

#include <string_view>

namespace octet::causes {

/// What a mutant prints in each function that it changes, if this is the value of OCTET_MARK.
inline constexpr std::string_view mark = "[mutant]";

}  // namespace octet::causes
