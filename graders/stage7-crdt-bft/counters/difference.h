#pragma once

#include <fmt/format.h>

#include <map>
#include <set>
#include <string>

#include "runtime/codec/shown.h"

namespace octet::crdt::model {

/// Describes each element of a collection. Numbers and strings have none.
template <class Value>
std::set<std::string> elements_of(const Value&) {
  return {};
}

inline std::set<std::string> elements_of(const std::set<std::string>& set) {
  std::set<std::string> elements;
  for (const std::string& element : set) elements.insert(codec::to_json(element));
  return elements;
}

inline std::set<std::string> elements_of(const std::map<std::string, std::set<std::string>>& map) {
  std::set<std::string> elements;
  for (const auto& [key, values] : map) {
    if (values.empty())
      elements.insert(fmt::format("the key {} without values", codec::to_json(key)));
    for (const std::string& value : elements_of(values)) {
      elements.insert(fmt::format("{} under the key {}", value, codec::to_json(key)));
    }
  }
  return elements;
}

/// Returns a clause that names one element in which two collections differ, such as
/// `, which lacks "a"`. If either is empty, the difference is obvious and the result is "".
template <class Value>
std::string difference(const Value& expected, const Value& shown) {
  const std::set<std::string> wanted = elements_of(expected);
  const std::set<std::string> found = elements_of(shown);
  if (wanted.empty() || found.empty()) return "";

  for (const std::string& element : wanted) {
    if (!found.contains(element)) return ", which lacks " + element;
  }
  for (const std::string& element : found) {
    if (!wanted.contains(element)) return ", which wrongly includes " + element;
  }
  return "";
}

}  // namespace octet::crdt::model
