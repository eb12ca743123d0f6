#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string_view>
#include <type_traits>
#include <vector>

#include "graders/harness/sealed/endpoint.h"
#include "runtime/codec/bytes.h"

namespace asio {
class io_context;
}

/// Traits that define the parameter and result types allowed in api/solution.h.
namespace octet::sealed {
namespace detail {

template <class T>
constexpr bool is_span = false;
template <class T>
constexpr bool is_span<std::span<const T>> = true;

template <class T>
constexpr bool is_function = false;
template <class... Arguments>
constexpr bool is_function<std::function<void(Arguments...)>> = true;

/// Checks just the outer type, since members will be checked when they are encoded.
template <class T>
constexpr bool can_be_encoded =
    !std::is_abstract_v<T> && !std::is_pointer_v<T> &&
    (std::is_same_v<T, std::string_view> || is_span<T> || is_function<T> || Endpoint<T> ||
     codec::Number<T> || codec::SerializesItself<T, codec::Writer> || codec::EncodedByFields<T> ||
     codec::Container<T> || codec::Tuple<T> || codec::is_array<T> || codec::Adapter<T> ||
     codec::is_a<T, std::optional> || codec::is_a<T, std::variant> || codec::Expected<T> ||
     codec::HasStandIn<T>);

/// Objects remain in the worker and are passed by handle.
template <class T>
constexpr bool is_object = false;
template <class T>
constexpr bool is_object<std::unique_ptr<T>> = std::is_abstract_v<T>;

template <class T>
constexpr bool are_objects = false;
template <class T>
constexpr bool are_objects<std::vector<T>> = is_object<T>;

}  // namespace detail

template <class T>
constexpr bool is_loop = std::is_same_v<T, asio::io_context>;

/// Non-const references are in-out parameters, except for event loops.
template <class Parameter>
constexpr bool is_in_out =
    std::is_lvalue_reference_v<Parameter> && !std::is_const_v<std::remove_reference_t<Parameter>> &&
    !is_loop<std::remove_cvref_t<Parameter>>;

template <class Parameter>
constexpr bool can_be_argument =
    is_loop<std::remove_cvref_t<Parameter>> ||
    detail::can_be_encoded<std::remove_cvref_t<Parameter>> ||
    (std::is_abstract_v<std::remove_cvref_t<Parameter>> && !is_in_out<Parameter>);

template <class Result>
constexpr bool can_be_result = std::is_void_v<Result> || detail::is_object<Result> ||
                               detail::are_objects<Result> || detail::can_be_encoded<Result>;

}  // namespace octet::sealed
