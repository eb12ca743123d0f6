#include "stage8-capstone/apps/service/opening-night/customers.h"

#include <asio/co_spawn.hpp>

#include "runtime/tcp/spawn.h"
#include "stage8-capstone/api/box_office.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app::night {
namespace {

constexpr int attempts_per_visit = 3;

/// Returning customers come at about a quarter of the service's capacity.
constexpr Millis return_interval(25);

}  // namespace

asio::awaitable<void> Customers::run(std::vector<Arrival> arrivals, Clock::time_point start) {
  for (const Arrival& arrival : arrivals) {
    co_await wait_for(start + arrival.time - Clock::now());
    send_in(arrival.order);
  }
  co_await wait_until_all_have_left();
}

asio::awaitable<void> Customers::last_call(Clock::time_point deadline) {
  while (!unanswered().empty() && Clock::now() < deadline) {
    const std::vector<std::uint64_t> orders = unanswered();
    for (const std::uint64_t order : orders) {
      send_in(order);
      co_await wait_for(return_interval);
    }
    co_await wait_until_all_have_left();
  }
}

std::vector<std::uint64_t> Customers::unanswered() const {
  std::vector<std::uint64_t> orders;
  for (const std::uint64_t order : orders_) {
    if (!crowd_.answers().contains(order)) orders.push_back(order);
  }
  return orders;
}

void Customers::send_in(std::uint64_t order) {
  orders_.insert(order);
  ++shopping_;
  asio::co_spawn(io_, shop(order), tcp::rethrow);
}

asio::awaitable<void> Customers::shop(std::uint64_t order) {
  for (int attempt = 0; attempt < attempts_per_visit; ++attempt) {
    const Clock::time_point next_attempt = Clock::now() + box_office::user_timeout;
    if (co_await crowd_.buy(order)) break;
    co_await wait_for(next_attempt - Clock::now());
  }
  --shopping_;
}

asio::awaitable<void> Customers::wait_until_all_have_left() const {
  while (shopping_ > 0) co_await wait_for(return_interval);
}

}  // namespace octet::service::app::night
