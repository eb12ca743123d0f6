#pragma once
#pragma GCC system_header

// Asio 1.22 has as_tuple only in the namespace `experimental`. This file gives it the spelling of
// Asio's current documentation.
#if __has_include_next(<asio/as_tuple.hpp>)
#include_next <asio/as_tuple.hpp>
#else

#include <asio/experimental/as_tuple.hpp>
#include <asio/use_awaitable.hpp>
#include <utility>

namespace asio {

using experimental::as_tuple_t;

/// Adapts another completion token, or stands for as_tuple(use_awaitable) if it isn't called.
struct partial_as_tuple : as_tuple_t<use_awaitable_t<> > {
  constexpr partial_as_tuple() = default;

  template <class Token>
  constexpr auto operator()(Token&& token) const {
    return experimental::as_tuple(std::forward<Token>(token));
  }
};

inline constexpr partial_as_tuple as_tuple;

template <class Signature>
struct async_result<partial_as_tuple, Signature>
    : async_result<as_tuple_t<use_awaitable_t<> >, Signature> {};

}  // namespace asio

#endif
