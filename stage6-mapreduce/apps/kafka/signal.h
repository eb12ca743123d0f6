#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/redirect_error.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <set>

namespace octet::kafka {

/// Tells coroutines that something has changed. A coroutine takes the count, then looks, and then
/// waits. So it misses no change in between.
class Signal {
 public:
  using TimePoint = std::chrono::steady_clock::time_point;

  explicit Signal(asio::io_context& io) : io_(io) {}

  std::uint64_t count() const { return count_; }

  void notify_all() {
    ++count_;
    for (asio::steady_timer* const timer : waiting_) timer->cancel();
  }

  /// Returns when the count is no longer `seen`, and at this time at the latest.
  asio::awaitable<void> wait(std::uint64_t seen, TimePoint until) {
    if (count_ != seen) co_return;
    asio::steady_timer timer(io_, until);
    waiting_.insert(&timer);
    asio::error_code ignored;
    co_await timer.async_wait(asio::redirect_error(asio::use_awaitable, ignored));
    waiting_.erase(&timer);
  }

 private:
  asio::io_context& io_;
  std::uint64_t count_ = 0;
  std::set<asio::steady_timer*> waiting_;
};

}  // namespace octet::kafka
