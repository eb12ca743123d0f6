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

Renewals::Renewals(Duration lease, std::function<void()> renew)
    : lease_(lease), renew_(std::move(renew)) {
  renew_once();
  thread_ = std::thread([this] { repeat(); });
}

Renewals::~Renewals() {
  {
    const std::lock_guard guard(mutex_);
    is_over_ = true;
  }
  over_.notify_one();
  thread_.join();
}

bool Renewals::are_valid() const {
  const std::lock_guard guard(mutex_);
  return known_->is_valid(now());
}

void Renewals::renew_once() {
  const std::uint64_t request = ++last_request_;
  {
    const std::lock_guard guard(mutex_);
    known_->sent(request, now());
  }
  renew_();
  const std::lock_guard guard(mutex_);
  known_->answered(request, lease_);
}

void Renewals::repeat() try {
  while (true) {
    {
      std::unique_lock lock(mutex_);
      if (over_.wait_for(lock, lease_ / 3, [this] { return is_over_; })) return;
    }
    renew_once();
  }
} catch (const std::exception&) {
  return;  // The session is over, or no server answers. So it will not stay valid.
}

}  // namespace octet::locks::demo
