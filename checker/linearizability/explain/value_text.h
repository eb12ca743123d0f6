#pragma once

#include <string>
#include <string_view>
#include <utility>

/// Shows values to people: in quotes, on one line, and short.
namespace octet::checker {

/// "abc"; a long value is shown without its middle: "abc" ... "xyz" (1200 bytes).
std::string short_text(std::string_view value);

/// Two values, cut to the part where they differ: ..."x 4 y" and ..."x 4 yx 5 y".
std::pair<std::string, std::string> diff_excerpts(std::string_view one, std::string_view other);

}  // namespace octet::checker
