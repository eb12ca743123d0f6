#include "stage5-membership/apps/locks/lock_service.h"

namespace octet::locks::demo {

std::unique_ptr<LockService> connect_zookeeper(const Ports&, Duration) {
  throw std::runtime_error(
      "the packages for ZooKeeper are missing; this installs them: "
      "./lab run 5 locks -- --service zookeeper");
}

}  // namespace octet::locks::demo
