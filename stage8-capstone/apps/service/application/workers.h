#pragma once

#include <algorithm>
#include <array>
#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/use_awaitable.hpp>

#include "runtime/clock.h"

namespace octet::service::demo {

/// Makes a server as slow as one that waits for a disk: it has 8 workers, and each request keeps
/// one of them busy for a while. So measurements on one machine show what more servers would bring.
class Workers {
 public:
  /// Each request takes this long. Zero: the server is as fast as it can be.
  Workers(asio::io_context& io, Clock::duration service_time)
      : io_(io), service_time_(service_time) {}

  /// For requests that come from now on.
  void set_service_time(Clock::duration service_time) { service_time_ = service_time; }

  /// Waits until the first free worker has served a request.
  asio::awaitable<void> serve() {
    if (service_time_ == Clock::duration::zero()) co_return;
    Clock::time_point& free_at = *std::ranges::min_element(free_at_);
    free_at = std::max(free_at, Clock::now()) + service_time_;
    Timer done(io_);
    done.expires_at(free_at);
    co_await done.async_wait(asio::use_awaitable);
  }

 private:
  asio::io_context& io_;
  Clock::duration service_time_;
  std::array<Clock::time_point, 8> free_at_ = {};
};

}  // namespace octet::service::demo
