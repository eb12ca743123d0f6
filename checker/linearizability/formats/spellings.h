#pragma once

#include <string>
#include <string_view>
#include <unordered_map>

namespace octet::checker {

/// Detects a history that contains both 7 and "7". We compare keys and values as text, but can't
/// know whether the system under test considers the two equal. The functions throw ParseError.
class Spellings {
 public:
  void add_key(std::string_view key, bool is_quoted);
  void add_value(std::string_view key, std::string_view value, bool is_quoted);

 private:
  std::unordered_map<std::string, bool> is_key_quoted_;
  std::unordered_map<std::string, bool> is_value_quoted_;  // by key and value
};

}  // namespace octet::checker
