#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "runtime/codec/fields.h"

/// Extracts the names of types, fields and enumerators from __PRETTY_FUNCTION__, as Boost.PFR does.
/// The strings are parsed at run time, in names.cc.
namespace octet::codec {

using Names = std::vector<std::string_view>;

namespace detail {

template <class T>
struct Sample {
  T value;
};

#ifdef __clang__
#pragma clang diagnostic ignored "-Wundefined-internal"
#pragma clang diagnostic ignored "-Wundefined-var-template"
#endif
template <class T>
extern const Sample<T> sample;  // never defined: only the names of its fields are used

/// Wrapper that allows a pointer to a field to be used as a template argument.
struct Pointer {
  const void* to;
};

template <class T>
consteval auto pointers_to_fields() {
  return with_fields(sample<T>.value, [](const auto&... fields) {
    return std::array<Pointer, sizeof...(fields)>{Pointer{&fields}...};
  });
}

/// Bit fields and references keep us from naming a struct's fields.
template <class T>
concept HasFieldNames =
    requires { typename std::bool_constant<(pointers_to_fields<T>(), true)>::type; };

template <auto... Values>
constexpr const char* spelled() {
  return __PRETTY_FUNCTION__;
}

Names field_names_in(std::string_view spelling);
Names numbered_fields(std::size_t count);
Names enumerator_names_in(std::string_view spelling);
std::string_view type_name_in(std::string_view spelling);

}  // namespace detail

/// For example, returns "term" and "candidate" for struct { Term term; NodeId candidate; }.
/// If the names are unknown, the fields are called "#1", "#2" and so on.
template <class T>
const Names& field_names() {
  static const Names names = []<std::size_t... I>(std::index_sequence<I...>) {
    if constexpr (detail::HasFieldNames<T>) {
      // Storing the pointers in a variable would require a definition of `sample`.
      return detail::field_names_in(detail::spelled<detail::pointers_to_fields<T>()[I]...>());
    } else {
      return detail::numbered_fields(sizeof...(I));
    }
  }(std::make_index_sequence<field_count<T>()>());
  return names;
}

/// For example, returns "leader" for Role::leader. Returns "" if the value is unnamed or above 15,
/// or if the enum lacks a fixed underlying type.
template <class T>
std::string_view enumerator_name(T value) {
  if constexpr (requires { T{0}; }) {
    static const Names names = []<std::size_t... I>(std::index_sequence<I...>) {
      return detail::enumerator_names_in(detail::spelled<static_cast<T>(I)...>());
    }(std::make_index_sequence<16>());
    const auto number = static_cast<std::uint64_t>(value);
    if (number < names.size()) return names[number];
  }
  return {};
}

/// Returns the unqualified name of T, such as "RequestVote".
template <class T>
std::string_view type_name() {
  return detail::type_name_in(detail::spelled_type<T>());
}

}  // namespace octet::codec
