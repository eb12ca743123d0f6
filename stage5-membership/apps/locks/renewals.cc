#include "stage5-membership/apps/locks/renewals.h"

#include <chrono>
#include <exception>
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
  thread_ = std::thread([this] { renew_loop(); });
}

KeepAlive::~KeepAlive() {
  {
    const std::lock_guard guard(mutex_);
    is_stopping_ = true;
  }
  stop_signal_.notify_one();
  thread_.join();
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

void KeepAlive::renew_loop() try {
  while (true) {
    {
      std::unique_lock lock(mutex_);
      if (stop_signal_.wait_for(lock, lease_ / 3, [this] { return is_stopping_; })) return;
    }
    renew_once();
  }
} catch (const std::exception&) {
  return;  // The session is over, or no server answers. So it will not stay valid.
}

}  // namespace octet::locks::demo
