#include "stage5-membership/apps/locks/renewals.h"

#include <chrono>
#include <exception>
#include <future>
#include <utility>

namespace octet::locks::demo {
namespace {

Time now() {
  return Time(std::chrono::steady_clock::now().time_since_epoch());
}

}  // namespace

KeepAlive::KeepAlive(Duration lease, std::function<void()> renew)
    : lease_(lease), renew_(std::move(renew)) {
  renew_once();
  thread_ = std::jthread([this](const std::stop_token& stop) { renew_loop(stop); });
}

bool KeepAlive::is_valid() const {
  const std::lock_guard guard(mutex_);
  return client_lease_->is_valid(now());
}

void KeepAlive::renew_once() {
  const std::uint64_t request = ++last_request_;
  {
    const std::lock_guard guard(mutex_);
    client_lease_->sent(request, now());
  }
  renew_();
  const std::lock_guard guard(mutex_);
  client_lease_->answered(request, lease_);
}

void KeepAlive::renew_loop(const std::stop_token& stop) try {
  std::promise<void> stopping;
  const std::future<void> stopped = stopping.get_future();
  const std::stop_callback on_stop(stop, [&] { stopping.set_value(); });

  // Renewing three times per lease leaves time to retry before the lease runs out.
  while (stopped.wait_for(lease_ / 3) == std::future_status::timeout) renew_once();
} catch (const std::exception&) {
  return;  // session lost or service unreachable: let the lease run out
}

}  // namespace octet::locks::demo
