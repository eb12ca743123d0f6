#include "lease.h"

namespace octet::locks {

/// A retry changes nothing, because its answer may be that to the first attempt.
void Lease::sent(std::uint64_t request, Time now) {
  const bool is_old = !sent_.empty() && request < sent_.begin()->first;
  if (!is_old) sent_.emplace(request, now);
}

/// The service counts from the moment when the request arrived, which is later than its sending. So
/// the session ends here first.
void Lease::answered(std::uint64_t request, Duration lease) {
  const auto found = sent_.find(request);
  if (found == sent_.end()) return;  // older than the latest answer
  expires_at_ = found->second + lease;
  sent_.erase(sent_.begin(), found);
}

}  // namespace octet::locks
