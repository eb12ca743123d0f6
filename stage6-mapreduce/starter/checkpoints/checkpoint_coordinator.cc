#include "checkpoint_coordinator.h"

#include "runtime/check.h"

namespace octet::streams {

std::uint64_t CheckpointCoordinator::begin() {
  YOUR_CODE_HERE;
}

void CheckpointCoordinator::confirmed(const std::string& task, std::uint64_t checkpoint) {
  YOUR_CODE_HERE;
}

std::uint64_t CheckpointCoordinator::latest() const {
  YOUR_CODE_HERE;
}

void CheckpointCoordinator::restarted() {
  YOUR_CODE_HERE;
}

}  // namespace octet::streams
