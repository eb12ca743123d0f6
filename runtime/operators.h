#pragma once

#include <algorithm>
#include <iosfwd>
#include <queue>
#include <type_traits>

#include "runtime/codec/fields.h"
#include "runtime/codec/traits.h"
#include "runtime/formatter.h"

/// Gives structs the two operators that C++ doesn't generate by itself. Any that you define take
/// precedence. The standard library and GoogleTest look for an operator in the namespace of its
/// operand, which is why each namespace of the course says:
///
///     using operators::operator==, operators::operator<<;
namespace octet::operators {

/// Compares the heaps, whose layout decides the order of elements with the same priority.
template <class T>
  requires codec::is_a<T, std::priority_queue>
bool operator==(const T& left, const T& right) {
  return codec::container_of(left) == codec::container_of(right);
}

template <class T>
concept Comparable = requires(const std::remove_all_extents_t<T>& value) { value == value; };

template <class... Field>
constexpr bool are_comparable(codec::TypeList<Field...>) {
  return (Comparable<Field> && ...);
}

template <class T>
bool are_equal(const T& left, const T& right) {
  if constexpr (std::is_array_v<T>) {
    return std::ranges::equal(left, right, are_equal<std::remove_extent_t<T>>);
  } else {
    return left == right;
  }
}

template <class T>
concept LacksEquality = codec::Own<T> && !requires(const T& value) { value.operator==(value); } &&
                        codec::HasFields<T> && !codec::Range<T>;

/// Compares all fields, like a defaulted operator==.
template <class T>
  requires LacksEquality<T> && (are_comparable(codec::FieldTypes<T>()))
bool operator==(const T& left, const T& right) {
  return codec::with_fields(left, [&](const auto&... left_fields) {
    return codec::with_fields(right, [&](const auto&... right_fields) {
      return (operators::are_equal(left_fields, right_fields) && ...);
    });
  });
}

template <class T>
concept HoldsOwnValues = (codec::Container<T> || codec::Tuple<T>) && !codec::Text<T> &&
                         codec::is_spelled_with<T>("octet::");

template <class T>
concept Printable = (codec::OwnValue<T> && !std::is_convertible_v<T, int>) ||
                    codec::WrapsOwnValue<T> || HoldsOwnValues<T>;

/// Prints like formatter.h. Leaving `Traits` open makes any operator for std::ostream more
/// specialized than this one.
template <class Traits, Printable T>
std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out,
                                             const T& value) {
  return out << codec::to_text(value);
}

}  // namespace octet::operators
