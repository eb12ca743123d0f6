#pragma once

#include <cstddef>
#include <queue>
#include <stack>
#include <utility>
#include <variant>

namespace octet::codec {

/// Whether T is a specialization of Template, as in is_a<T, std::optional>.
template <class T, template <class...> class Template>
constexpr bool is_a = false;
template <class... Parameters, template <class...> class Template>
constexpr bool is_a<Template<Parameters...>, Template> = true;

/// Matches std::vector, std::deque, std::set, std::map, their unordered forms, and std::string.
template <class T>
concept Container = requires { typename T::allocator_type; };

/// Containers that can iterate in different orders even if they are equal.
template <class T>
concept Unordered = Container<T> && requires { typename T::hasher; };

/// Matches std::queue and std::stack.
template <class T>
concept Adapter = is_a<T, std::queue> || is_a<T, std::stack>;

/// Returns the container inside an adapter, which the standard exposes only to derived classes.
template <Adapter T>
const typename T::container_type& container_of(const T& adapter) {
  struct Derived : T {
    using T::c;
  };
  return adapter.*&Derived::c;
}

template <class T>
concept Map = Container<T> && requires { typename T::mapped_type; };

/// Simplified std::visit for one variant and no result. This compiles much faster, which matters
/// because each node instantiates dozens of visits.
template <class Use, class... Alternatives>
void visit_one(const std::variant<Alternatives...>& value, const Use& use) {
  const auto visit = [&]<std::size_t... I>(std::index_sequence<I...>) {
    ((value.index() == I ? use(*std::get_if<I>(&value)) : void()), ...);
  };
  visit(std::index_sequence_for<Alternatives...>());
}

}  // namespace octet::codec
