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

/// Condition variable for coroutines. To avoid lost wakeups, read count() before checking the
/// condition and then pass that value to wait().
class Signal {
 public:
  using TimePoint = std::chrono::steady_clock::time_point;

  explicit Signal(asio::io_context& io) : io_(io) {}

  std::uint64_t count() const { return count_; }

  void notify_all() {
    ++count_;
    for (asio::steady_timer* const timer : waiting_) timer->cancel();
  }

  /// Waits until count() differs from `seen` or the deadline `until` passes.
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
