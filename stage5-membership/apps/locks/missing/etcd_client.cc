#include "stage5-membership/apps/locks/lock_service.h"

namespace octet::locks::demo {

std::unique_ptr<LockService> connect_etcd(const Ports&, Duration) {
  throw std::runtime_error(
      "the packages for etcd are missing; this installs them: "
      "./lab run 5 locks -- --service etcd");
}

}  // namespace octet::locks::demo
