#pragma once

#include <string>
#include <string_view>

/// Shortens the frames of a stack trace for reports and hints.
namespace octet::grading {

/// Removes template arguments, ABI tags and parameters from a function's signature.
inline std::string without_arguments(std::string signature) {
  constexpr std::string_view tag = "[abi:cxx11]";
  for (std::size_t at = 0; (at = signature.find(tag, at)) != signature.npos;) {
    signature.erase(at, tag.size());
  }

  std::string function;
  int depth = 0;
  for (const char c : signature) {
    if (c == '<' || c == '(') ++depth;
    if (depth == 0) function += c;
    if (depth > 0 && (c == '>' || c == ')')) --depth;
  }
  return function;
}

/// Strips scopes, template arguments and parameters from a solution's stack frame, or returns ""
/// for one of ours or of the standard library.
inline std::string own_frame(const std::string& frame) {
  const std::size_t at = frame.rfind(" at stage");
  if (at == frame.npos || frame.find("/api/", at) != frame.npos) return {};

  // A library function gets the location of whatever code of the solution was inlined into it.
  const std::string function = without_arguments(frame.substr(0, at));
  const std::string name = function.substr(0, function.rfind("::"));
  const std::string scope = name.substr(name.rfind(' ') + 1);
  if (scope == "std" || scope.starts_with("std::") || scope.starts_with("__gnu_cxx")) return {};

  return function.substr(function.rfind(':') + 1) + frame.substr(at);
}

}  // namespace octet::grading
