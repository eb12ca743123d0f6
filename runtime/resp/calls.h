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

/// Awaitable request-response interface to a node in the same process. Inputs are matched with
/// outputs by a call number, which requires every alternative of `Output` to have a `number` field.
template <class Output>
class Calls {
 public:
  /// Replaces the runner's output callback. `timeout` applies to each call.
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

  /// Submits `input_of(number)` and returns the matching output, or nullopt on timeout.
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
    asio::steady_timer ended;  // timeout, canceled when the output arrives
    std::optional<Output> result = {};
  };

  /// Completes the matching call, ignoring late or duplicate outputs.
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
