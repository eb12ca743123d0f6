#pragma once

#include <algorithm>
#include <string>
#include <vector>

namespace octet::grading {

/// Compares two lists of outputs, ignoring order. Returns "" if they match, or else a phrase such
/// as "must say nothing more, but says that session 2 expires".
template <class Value, class Text>
std::string mismatch(std::vector<Value> actual, std::vector<Value> expected, const Text& text) {
  std::erase_if(actual, [&](const Value& value) {
    const auto found = std::ranges::find(expected, value);
    if (found == expected.end()) return false;
    expected.erase(found);
    return true;
  });

  if (actual.empty() && expected.empty()) return "";
  return "must say " + (expected.empty() ? "nothing more" : "that " + text(expected.front())) +
         (actual.empty() ? ", and does not" : ", but says that " + text(actual.front()));
}

}  // namespace octet::grading
