#pragma once

#include <cstddef>
#include <utility>
#include <variant>

namespace octet::codec {

/// is_a<T, std::optional> says whether T is some std::optional<...>.
template <class T, template <class...> class Template>
constexpr bool is_a = false;
template <class... Parameters, template <class...> class Template>
constexpr bool is_a<Template<Parameters...>, Template> = true;

template <class T>
concept Unordered = requires { typename T::hasher; };

/// A std::vector, std::deque, std::set, std::map or std::string. No unordered container: equal ones
/// may list their elements in different orders.
template <class T>
concept Container = !Unordered<T> && requires { typename T::allocator_type; };

template <class T>
concept Map = Container<T> && requires { typename T::mapped_type; };

/// Does what std::visit does, for one variant and without a result. It compiles in a fraction of
/// the time, and a node has dozens of such calls.
template <class Use, class... Alternatives>
void visit_one(const std::variant<Alternatives...>& value, const Use& use) {
  const auto visit = [&]<std::size_t... I>(std::index_sequence<I...>) {
    ((value.index() == I ? use(*std::get_if<I>(&value)) : void()), ...);
  };
  visit(std::index_sequence_for<Alternatives...>());
}

}  // namespace octet::codec
