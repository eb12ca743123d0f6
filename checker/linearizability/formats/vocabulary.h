#pragma once

#include <deque>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "checker/linearizability/operation.h"

namespace octet::checker {

/// A key or value as a text. 1 and 1.0 are the same number. Throws ParseError for a list or an
/// object.
std::string to_value(const nlohmann::json& value);

/// The operation with this name, and the key of its object (json_history.h lists the names).
/// `result` is null if the outcome is unknown. Stores new texts in `texts`. Throws ParseError with
/// the reason: "Put needs a value".
struct KeyedOperation {
  std::string key;
  Operation operation;
};
KeyedOperation parse_operation(std::string_view name, const nlohmann::json& arguments,
                               const nlohmann::json* result, std::deque<std::string>& texts);

}  // namespace octet::checker
