#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <iterator>
#include <memory>
#include <optional>
#include <queue>
#include <stack>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>

/// Classifies the types of the standard library. We recognize most of them by their members, so
/// that a program doesn't have to parse the headers of types that it doesn't use.
namespace octet::codec {

template <class... T>
struct TypeList {};

/// Whether T is a specialization of Template, as in is_a<T, std::optional>.
template <class T, template <class...> class Template>
constexpr bool is_a = false;
template <class... Parameters, template <class...> class Template>
constexpr bool is_a<Template<Parameters...>, Template> = true;

namespace detail {

/// Returns a text in which the full name of T follows "T = ". GCC would abbreviate the names in
/// this function's own namespace.
template <class T>
constexpr const char* spelled_type() {
  return __PRETTY_FUNCTION__;
}

}  // namespace detail

template <class T>
consteval bool is_spelled_with(std::string_view text) {
  const std::string_view spelling = detail::spelled_type<T>();
  return spelling.find(text, spelling.find("T = ")) != std::string_view::npos;
}

template <class T>
constexpr bool is_standard = is_spelled_with<T>("T = std::");

template <class T>
concept Text = std::is_convertible_v<const T&, std::string_view>;

template <class T>
concept Range = requires(const T& value) { value.begin() != value.end(); };

/// The elements of a range or an array, as opposed to the proxies of a std::vector<bool>.
template <class T>
using ElementOf = std::iter_value_t<decltype(std::begin(std::declval<const T&>()))>;

/// Matches std::flat_set, std::flat_map and their multi forms.
template <class T>
concept FlatContainer = requires(T& value) {
  value.key_comp();
  std::move(value).extract();
};

/// Matches std::string, and the containers that can grow.
template <class T>
concept Container = Range<T> && (requires { typename T::allocator_type; } || FlatContainer<T>);

/// Containers that can iterate in different orders even if they are equal.
template <class T>
concept Unordered = Container<T> && requires { typename T::hasher; };

template <class T>
concept Map = Container<T> && requires { typename T::mapped_type; };

template <class T>
concept ForwardList = Container<T> && requires(T& value) { value.before_begin(); };

/// Matches std::array and built-in arrays.
template <class T>
constexpr bool is_array = std::is_bounded_array_v<T>;
template <class Element, std::size_t Size>
constexpr bool is_array<std::array<Element, Size>> = true;

template <class T>
concept Adapter = is_a<T, std::queue> || is_a<T, std::stack> || is_a<T, std::priority_queue>;

/// Exposes the protected members of an adapter.
template <Adapter T>
struct AdapterMembers : T {
  static auto container() { return &AdapterMembers::c; }
  static auto comparison() { return &AdapterMembers::comp; }  // of a std::priority_queue
};

template <Adapter T>
const typename T::container_type& container_of(const T& adapter) {
  return adapter.*AdapterMembers<T>::container();
}

template <class T>
concept Tuple = is_a<T, std::pair> || is_a<T, std::tuple>;

/// Matches a std::unique_ptr to one object whose type is known.
template <class T>
concept Box =
    is_a<T, std::unique_ptr> && std::is_same_v<T, std::unique_ptr<typename T::element_type>> &&
    !std::is_polymorphic_v<typename T::element_type>;

/// Types that own either one value or nothing.
template <class T>
concept Nullable = is_a<T, std::optional> || Box<T>;

template <Nullable T>
using ContentOf = std::remove_cvref_t<decltype(*std::declval<T&>())>;

template <class T>
concept Expected = requires { typename T::unexpected_type; } && is_standard<T>;

/// Returns the value of a std::expected, with std::monostate in place of void.
template <Expected T>
decltype(auto) value_of(const T& expected) {
  if constexpr (std::is_void_v<typename T::value_type>) {
    return std::monostate();
  } else {
    return *expected;
  }
}

template <Expected T>
using ValueOf = std::remove_cvref_t<decltype(value_of(std::declval<const T&>()))>;

/// Matches std::chrono::year_month_day, std::chrono::weekday and their relatives.
template <class T>
concept Date = requires(const T& value) { value.ok(); } && is_standard<T> &&
               std::has_unique_object_representations_v<T>;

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
