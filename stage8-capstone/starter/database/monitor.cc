#include "monitor.h"

#include "runtime/check.h"

namespace octet::service {

Monitor::Monitor(const MonitorConfig& config) {
  YOUR_CODE_HERE;
}

void Monitor::on_heartbeat(NodeId server, Position position, Clock::time_point now) {
  YOUR_CODE_HERE;
}

std::vector<Lease> Monitor::tick(Clock::time_point now) {
  YOUR_CODE_HERE;
}

Position Monitor::acknowledged() const {
  YOUR_CODE_HERE;
}

}  // namespace octet::service
