#pragma once

#include <fmt/core.h>

#include <algorithm>
#include <ostream>
#include <string>
#include <string_view>
#include <type_traits>

#include "runtime/formatter.h"
#include "runtime/node.h"
#include "runtime/operators.h"

/// Extends formatter.h to the library fmt, and `<<` to code outside the course's namespaces:
///
///     std::cout << from << " sends " << request << " in term " << term << '\n';
///     fmt::print("{} sends {} in term {}\n", from, request, term);
///
/// With fmt, wrap times, containers, variants and optionals in codec::to_text(). If you define your
/// own formatter or operator<<, it takes precedence.
namespace octet {
using operators::operator<<;
}

/// Accepts string format specifiers such as {:>4}. We don't inherit from the string formatter
/// because that would require all of fmt/format.h.
template <octet::codec::OwnValue T>
  requires(!std::is_convertible_v<T, int> && !requires(const T& value) { format_as(value); })
struct fmt::formatter<T, char> {
  constexpr auto parse(format_parse_context& context) {
    const auto end = std::find(context.begin(), context.end(), '}');
    options = {context.begin(), end};
    return end;
  }

  auto format(const T& value, auto& context) const {
    std::string text = octet::codec::to_text(value);
    const std::string pattern = "{:" + std::string(options) + "}";
    return fmt::vformat_to(context.out(), pattern, fmt::make_format_args(text));
  }

  std::string_view options;
};
