#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

namespace octet::checker {

/// Parses JSON without discarding anything on which a verdict could depend. A number becomes an
/// integer if it is whole and fits into 64 bits. Any other becomes a binary value, which holds its
/// exact_number(). Throws ParseError for invalid JSON, and for an object with the same key twice.
nlohmann::json parse_exactly(std::string_view text);

/// Returns the JSON text of a scalar from parse_exactly().
std::string exact_text(const nlohmann::json& scalar);

}  // namespace octet::checker
