#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <set>
#include <vector>

#include "stage8-capstone/apps/service/dashboard/crowd.h"
#include "stage8-capstone/apps/service/opening-night/plan.h"

namespace octet::service::app::night {

/// The members of the crowd who have come to buy. Like the users of part 8k, each makes up to three
/// attempts, a second apart. The object must outlive run() and last_call().
class Customers {
 public:
  Customers(asio::io_context& io, Crowd& crowd) : io_(io), crowd_(crowd) {}

  /// Sends in the customers, whose times count from `start`, and returns once all have left.
  asio::awaitable<void> run(std::vector<Arrival> arrivals, Clock::time_point start);

  /// Lets those without an answer try again, until all have one or the deadline has passed.
  asio::awaitable<void> last_call(Clock::time_point deadline);

  std::size_t order_count() const { return orders_.size(); }

  /// The orders that have been neither confirmed nor told that their seat is sold out.
  std::vector<std::uint64_t> unanswered() const;

 private:
  void send_in(std::uint64_t order);
  asio::awaitable<void> shop(std::uint64_t order);
  asio::awaitable<void> wait_until_all_have_left() const;

  asio::io_context& io_;
  Crowd& crowd_;
  std::set<std::uint64_t> orders_;
  std::size_t shopping_ = 0;
};

}  // namespace octet::service::app::night
