#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "runtime/clock.h"
#include "runtime/net/address.h"

namespace octet::service::app {

/// Finds out what a new visitor experiences, by asking for a seat map a few times a second. Each
/// request uses a new connection and a different identity, and isn't retried. This reveals failures
/// that no server counts, such as connections that hang at a paused balancer.
class VisitorProbe {
 public:
  /// If half of all requests fail, a window misses that with a probability of 1 in 65,536.
  static constexpr std::size_t window = 16;

  /// Among the latest requests. One has failed unless it got its seat map within a second.
  struct Tally {
    std::size_t successes = 0;
    std::size_t failures = 0;
  };

  /// Requests go to each of `entrances` in turn.
  VisitorProbe(asio::io_context& io, std::vector<net::Address> entrances);

  /// Keeps the probe going for a few more seconds. It rests while no one is looking, because each
  /// request can add an entry to the store's log.
  void keep_running();

  /// Returns nullopt until a request has failed or a whole window has succeeded.
  std::optional<Tally> tally() const;

 private:
  asio::awaitable<void> run();
  asio::awaitable<void> visit(std::uint32_t number);

  asio::io_context& io_;
  std::vector<net::Address> entrances_;
  Clock::time_point runs_until_;
  std::deque<bool> results_;  // whether each request has succeeded, oldest first
};

}  // namespace octet::service::app
