#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/redirect_error.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <variant>

#include "runtime/codec/bytes.h"
#include "runtime/tcp/runner.h"

namespace octet::resp {

/// Lets a program call the node in its own process and wait for the result. A call is an input with
/// a number. It ends with the output that has the same number, so each alternative of `Output` has
/// a field `number`.
template <class Output>
class Calls {
 public:
  /// Takes over the outputs of the runner. A call ends after at most `timeout`.
  Calls(asio::io_context& io, tcp::Runner& runner, Duration timeout)
      : io_(io), runner_(runner), timeout_(timeout) {
    runner_.on_output = [this](const Bytes& bytes) {
      Output output;
      decode(bytes, output);
      on_output(output);
    };
  }
  Calls(const Calls&) = delete;
  Calls& operator=(const Calls&) = delete;

  /// Makes a call and returns its output, or nothing if none came in time. `input_of(number)`
  /// returns the input with that number.
  template <class InputOf>
  asio::awaitable<std::optional<Output>> call(InputOf input_of) {
    co_await runner_.wait_for_capacity();
    const std::uint64_t number = ++last_;
    PendingCall& open = open_.try_emplace(number, asio::steady_timer(io_, timeout_)).first->second;
    runner_.input(encode(input_of(number)));
    if (!open.result) {
      asio::error_code cancelled;  // cancelling the timer wakes this coroutine
      co_await open.ended.async_wait(asio::redirect_error(asio::use_awaitable, cancelled));
    }
    const std::optional<Output> result = open.result;
    open_.erase(number);
    co_return result;
  }

 private:
  struct PendingCall {
    asio::steady_timer ended;  // cancelled by the output; expires when the call takes too long
    std::optional<Output> result = {};
  };

  /// Ends a call. A second output with the same number is ignored.
  void on_output(const Output& output) {
    const std::uint64_t number = std::visit([](const auto& end) { return end.number; }, output);
    const auto open = open_.find(number);
    if (open == open_.end() || open->second.result) return;
    open->second.result = output;
    open->second.ended.cancel();
  }

  asio::io_context& io_;
  tcp::Runner& runner_;
  Duration timeout_;
  std::uint64_t last_ = 0;
  std::map<std::uint64_t, PendingCall> open_;  // by number
};

}  // namespace octet::resp
