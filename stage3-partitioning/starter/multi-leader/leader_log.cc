#include "leader_log.h"

#include "runtime/check.h"

namespace octet::multi_leader {

bool LeaderLog::accept(const Update& update) {
  YOUR_CODE_HERE;
}

}  // namespace octet::multi_leader
