#pragma once

#include <string>
#include <string_view>
#include <unordered_map>

namespace octet::checker {

/// Detects a history that contains both 7 and "7", or both :a and a. We compare keys and values as
/// text, but can't know whether the system under test considers the two equal. A notation is what
/// notation_of() returns for a Form. The functions throw ParseError.
class Spellings {
 public:
  static constexpr std::string_view quoted = "\"";

  void add_key(std::string_view key, std::string_view notation);
  void add_value(std::string_view key, std::string_view value, std::string_view notation);

 private:
  std::unordered_map<std::string, std::string> key_notations_;
  std::unordered_map<std::string, std::string> value_notations_;  // by value and key
};

}  // namespace octet::checker
