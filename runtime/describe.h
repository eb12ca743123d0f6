#pragma once

#include <fmt/format.h>

#include <string>
#include <type_traits>

#include "runtime/text/description.h"
#include "runtime/violation.h"

namespace octet {
namespace described {

/// The type that describe() passes to fmt for an argument of type T.
template <class T>
using Plain = std::conditional_t<std::derived_from<T, NodeId> || std::same_as<T, Description>,
                                 std::string, const T&>;

template <class T>
Plain<T> plain(const T& argument) {
  if constexpr (std::derived_from<T, NodeId>) {
    return mention(argument);
  } else {
    return argument;  // NOLINT(bugprone-return-const-ref-from-parameter): it outlives the call
  }
}

template <class T>
void collect(const T& argument, Mentions& into) {
  if constexpr (std::derived_from<T, NodeId>) into.add({.nodes = {argument}});
  if constexpr (std::same_as<T, Description>) into.add(argument.mentions);
}

}  // namespace described

/// Like fmt::format(), but also records which nodes and quoted values the message mentions:
///
///     describe("server {} lacks {}", id, quote(command))
template <class... Arguments>
Description describe(fmt::format_string<described::Plain<Arguments>...> format,
                     const Arguments&... arguments) {
  Description description = fmt::format(format, described::plain(arguments)...);
  (described::collect(arguments, description.mentions), ...);
  return description;
}

}  // namespace octet
