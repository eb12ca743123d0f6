#pragma once

#include <deque>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "checker/linearizability/formats/spellings.h"
#include "checker/linearizability/operation.h"

namespace octet::checker {

/// An operation together with the name of its object.
struct KeyedOperation {
  std::optional<std::string> key;
  Operation operation;
};

/// Parses the operations listed in json_history.h. Use one parser for a whole history.
class OperationParser {
 public:
  /// The operations will point into `texts`.
  explicit OperationParser(std::deque<std::string>& texts) : texts_(texts) {}

  /// The values must come from parse_exactly(). Pass a null `result` if the outcome is unknown.
  /// Throws ParseError for an invalid name or field.
  KeyedOperation parse(std::string_view name, const nlohmann::json& arguments,
                       const nlohmann::json* result);

 private:
  void read_arguments(const nlohmann::json& arguments, KeyedOperation& keyed);
  void read_result(const nlohmann::json& result, KeyedOperation& keyed);
  std::string_view value_of(const nlohmann::json& value, const KeyedOperation& keyed);

  std::deque<std::string>& texts_;
  Spellings spellings_;
};

}  // namespace octet::checker
