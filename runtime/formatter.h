#pragma once

#include <chrono>
#include <format>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>

#include "runtime/codec/json.h"

/// Lets std::format() and std::print() show ids, times, enums and structs the way that traces do:
///
///     std::println("{} sends {} at {}", from, request, ctx.now());
///     // 4 sends RequestVote{"term":3} at 150ms
///
/// This covers every such type in the namespace octet, and the optionals, variants and expecteds
/// that hold them. The standard library adds containers and tuples. If you define your own
/// formatter, it takes precedence.
namespace octet::codec {

/// Types from the course or a solution.
template <class T>
concept Own = (std::is_class_v<T> || std::is_enum_v<T>) && is_spelled_with<T>("T = octet::");

/// Own types that no library can already format.
template <class T>
concept OwnValue = Own<T> && !Range<T> && !Text<T> &&
                   (std::is_enum_v<T> || HasFields<T> || detail::ListsMembers<T>);

template <class T>
concept WrapsOwnValue = (is_a<T, std::optional> || is_a<T, std::variant> || Expected<T> ||
                         is_a<T, std::chrono::time_point>) &&
                        is_spelled_with<T>("octet::");

/// Formats a value as, for example, `3`, `leader` or `RequestVote{"term":3}`.
template <class T>
std::string to_text(const T& value) {
  if constexpr (is_a<T, std::variant>) {
    std::string text;
    visit_one(value, [&](const auto& content) -> void { text = codec::to_text(content); });
    return text;
  } else if constexpr (is_a<T, std::optional>) {
    return value ? codec::to_text(*value) : "null";
  } else {
    const std::string json = to_json(value);
    if (json.starts_with('"')) return json.substr(1, json.size() - 2);
    return std::string(HasFields<T> && json.starts_with('{') ? type_name<T>() : "") + json;
  }
}

}  // namespace octet::codec

/// Accepts the specifiers for strings, such as {:>4}. We don't inherit from the string's formatter,
/// because containers would then put their elements in quotes. Leaving `Char` open makes any
/// formatter for `char` more specialized than this one.
template <class T, class Char>
  requires octet::codec::OwnValue<T> || octet::codec::WrapsOwnValue<T>
struct std::formatter<T, Char> {
  constexpr auto parse(auto& context) { return text_.parse(context); }

  auto format(const T& value, auto& context) const {
    return text_.format(octet::codec::to_text(value), context);
  }

 private:
  std::formatter<std::basic_string_view<Char>, Char> text_;
};
