#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <type_traits>

#include "runtime/codec/names.h"

/// Compile errors whose first line names the type or member to change. None of this is evaluated
/// for correct code.
namespace octet::codec {

// Both compilers accept a computed message, which is standard from C++26 on.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wc++26-extensions"

template <class Problem>
constexpr void report() {
  static_assert(false, Problem::message());
}

#pragma GCC diagnostic pop

/// Returns T as a solution would write it, without the course's namespaces.
template <class T>
constexpr std::string written_type() {
  std::string_view spelling = detail::spelled_type<T>();
  spelling.remove_prefix(spelling.find("T = ") + 4);
  spelling.remove_suffix(1);  // "]"

  std::string name;
  bool is_in_course = false;  // we have just dropped "octet::" or a namespace within it
  while (!spelling.empty()) {
    const std::size_t end = std::min(spelling.find_first_of(":<,"), spelling.size() - 1);
    const bool is_scope = spelling[end] == ':';
    const std::string_view word = spelling.substr(0, end + (is_scope ? 2 : 1));
    spelling.remove_prefix(word.size());

    const bool is_class = word.front() >= 'A' && word.front() <= 'Z';
    if (word.ends_with("octet::")) {
      name += word.substr(0, word.rfind("octet::"));
      is_in_course = true;
    } else if (!is_in_course || !is_scope || is_class) {
      name += word;
      is_in_course = false;
    }
  }
  return name;
}

/// Returns the name of a struct's field.
template <class T, std::size_t Position>
constexpr std::string written_field() {
  if constexpr (detail::HasFieldNames<T>) {
    constexpr std::string_view punctuation = "()[]{}<>";
    std::string_view spelling = detail::spelled<detail::pointers_to_fields<T>()[Position]>();
    spelling = spelling.substr(0, spelling.find_last_not_of(punctuation) + 1);
    return std::string(spelling.substr(spelling.find_last_of(":.") + 1));
  } else {
    return "(a field)";
  }
}

namespace detail {

/// Collects the names of the members of one type from __builtin_dump_struct (member_names.h).
template <class Wanted>
struct MemberFinder {
  constexpr void operator()(const auto&...) {}

  template <class Member>
  constexpr void operator()(const char* const& format, const char* const&, const char* const&,
                            const char* const& name, const Member&) {
    const bool is_address = std::string_view(format).contains("*%p");
    if (is_address ? std::is_same_v<Member, const Wanted*> : std::is_same_v<Member, Wanted>) {
      names += std::string(names.empty() ? "" : " or ") + name;
    }
  }

  std::string names;
};

}  // namespace detail

/// Returns the names of the members of type `Member`, which only Clang can tell us.
template <class Class, class Member>
constexpr std::string written_members() {
  detail::MemberFinder<Member> finder;
#ifdef __clang__
  __builtin_dump_struct(&detail::sample<Class>.value, finder);
#endif
  return finder.names.empty() ? "(a member)" : finder.names;
}

}  // namespace octet::codec
