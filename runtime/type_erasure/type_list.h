#pragma once

#include <array>
#include <span>
#include <string>
#include <typeinfo>
#include <variant>

namespace octet {

/// The alternatives of a variant, for comparing types at run time. An encoded variant begins with
/// its index in this list.
using TypeList = std::span<const std::type_info* const>;

/// Empty unless T is a variant.
template <class T>
inline constexpr std::array<const std::type_info*, 0> alternatives_of = {};

template <class... T>
inline constexpr std::array<const std::type_info*, sizeof...(T)>
    alternatives_of<std::variant<T...>> = {&typeid(T)...};

/// Returns a name without namespaces, such as "Ping" or "variant<Ping, Pong>".
std::string name_of(const std::type_info& type);

/// Returns "Ping, Pong", or "nothing" for a list that a protocol has left empty.
std::string names_of(TypeList types);

}  // namespace octet
