#include "checkpoint_coordinator.h"

#include <iterator>

namespace octet::streams {

std::uint64_t CheckpointCoordinator::begin() {
  pending_[++last_] = tasks_;
  return last_;
}

void CheckpointCoordinator::confirmed(const std::string& task, std::uint64_t checkpoint) {
  const auto found = pending_.find(checkpoint);
  if (found == pending_.end()) return;  // a crash has ended it, or a newer one is complete
  std::set<std::string>& tasks = found->second;
  tasks.erase(task);
  if (!tasks.empty()) return;
  latest_ = checkpoint;
  pending_.erase(pending_.begin(), std::next(found));
}

/// The job repeats what it did since the latest checkpoint, maybe in another order. A cut through
/// its earlier incarnation does not fit to what it writes from now on.
void CheckpointCoordinator::restarted() {
  pending_.clear();
}

}  // namespace octet::streams
