#include "checkpoint_coordinator.h"

#include <iterator>

namespace octet::streams {

std::uint64_t CheckpointCoordinator::begin() {
  pending_[++last_] = tasks_;
  return last_;
}

void CheckpointCoordinator::confirmed(const std::string& task, std::uint64_t checkpoint) {
  const auto found = pending_.find(checkpoint);
  if (found == pending_.end()) return;  // aborted by a crash, or no newer than latest_

  std::set<std::string>& tasks = found->second;
  tasks.erase(task);
  if (!tasks.empty()) return;

  latest_ = checkpoint;
  pending_.erase(pending_.begin(), std::next(found));
}

/// Aborts all pending checkpoints. The job will replay its input, possibly in a different order,
/// which makes any state saved since the latest checkpoint inconsistent with the new output.
void CheckpointCoordinator::restarted() {
  pending_.clear();
}

}  // namespace octet::streams
