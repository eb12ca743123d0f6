#pragma once

#include <cstdint>
#include <functional>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>

#include "runtime/codec/bytes.h"

/// Functions of the judge that a solution can call, such as the handler of a reply. A std::function
/// crosses to the worker as a number.
///
/// The solution may call one while the judge waits for a reply. The judge then runs it, and it may
/// call the solution again, before the first call has returned. Other calls wait until the judge
/// wants something.
namespace octet::sealed {

/// Gets its arguments encoded.
using Callback = std::function<void(std::string_view arguments)>;

/// Returns the number for the worker.
std::uint32_t add_callback(Callback function);

/// The functions so far.
std::uint32_t count_callbacks();

/// Forgets all functions after the first ones. What they use may be gone, so they never run again.
void drop_callbacks_after(std::uint32_t count);

/// Runs the function that the worker calls, and keeps what it throws: that cannot go through the
/// solution.
void run_callback(std::string_view call);

/// Throws it, once the judge has its reply.
void rethrow_from_callbacks();

template <class... Arguments>
std::uint32_t number_of(const std::function<void(Arguments...)>& function) {
  if (!function) return 0;
  return add_callback([function](std::string_view bytes) {
    std::tuple<std::remove_cvref_t<Arguments>...> arguments;
    codec::Reader reader(bytes);
    std::apply([&](auto&... each) { reader(each...); }, arguments);
    std::apply(function, std::move(arguments));
  });
}

}  // namespace octet::sealed

namespace cereal {

template <class Result, class... Arguments>
void CEREAL_SAVE_FUNCTION_NAME(octet::codec::Writer& writer,
                               const std::function<Result(Arguments...)>& function) {
  static_assert(std::is_void_v<Result>,
                "a std::function with a result cannot be sent to another process");
  if constexpr (std::is_void_v<Result>) writer(octet::sealed::number_of(function));
}

}  // namespace cereal
