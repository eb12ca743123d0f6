#pragma once

#include <map>
#include <string>
#include <type_traits>

namespace octet::lab {

/// Returns what `parse` returned when this call site last saw the same `text`, and otherwise calls
/// it. Since the text itself is the key, a file that has changed is never answered from memory.
template <class Parse>
std::invoke_result_t<Parse> parse_once(const std::string& text, const Parse& parse) {
  thread_local std::map<std::string, std::invoke_result_t<Parse>> results;

  const auto known = results.find(text);
  return known != results.end() ? known->second : results.emplace(text, parse()).first->second;
}

}  // namespace octet::lab
