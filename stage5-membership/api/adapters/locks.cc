#include "locks/fence.h"
#include "locks/lease.h"
#include "locks/lock_table.h"
#include "stage5-membership/api/solution.h"

namespace octet::locks {
namespace {

class ErasedTable final : public AnyLockTable {
 public:
  std::vector<Event> apply(const Command& command) override { return table_.apply(command); }

 private:
  LockTable table_;
};

class ErasedLease final : public AnyLease {
 public:
  void sent(std::uint64_t request, Time now) override { lease_.sent(request, now); }
  void answered(std::uint64_t request, Duration lease) override { lease_.answered(request, lease); }
  bool is_valid(Time now) const override { return lease_.is_valid(now); }

 private:
  Lease lease_;
};

class ErasedFence final : public AnyFence {
 public:
  bool admits(const std::string& lock, std::uint64_t token) override {
    return fence_.admits(lock, token);
  }

 private:
  Fence fence_;
};

}  // namespace

std::unique_ptr<AnyLockTable> make_lock_table() {
  return std::make_unique<ErasedTable>();
}

std::unique_ptr<AnyLease> make_lease() {
  return std::make_unique<ErasedLease>();
}

std::unique_ptr<AnyFence> make_fence() {
  return std::make_unique<ErasedFence>();
}

}  // namespace octet::locks
