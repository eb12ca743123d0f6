#pragma once

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>

#include "stage5-membership/api/solution.h"

namespace octet::locks::demo {

/// Renews a session three times during each lease, in a thread of its own. Your Lease (5f.8) knows
/// how long the session is valid.
class Renewals {
 public:
  /// `renew` returns when the service has renewed the session, and throws if it cannot. The first
  /// renewal happens at once.
  Renewals(Duration lease, std::function<void()> renew);
  ~Renewals();
  Renewals(const Renewals&) = delete;
  Renewals& operator=(const Renewals&) = delete;

  bool are_valid() const;

 private:
  void renew_once();
  void repeat();

  const Duration lease_;
  const std::function<void()> renew_;
  std::uint64_t last_request_ = 0;

  mutable std::mutex mutex_;  // for what follows
  std::unique_ptr<AnyLease> known_ = make_lease();
  bool is_over_ = false;
  std::condition_variable over_;

  std::thread thread_;
};

}  // namespace octet::locks::demo
