#include "least_connections.h"

namespace octet::service {

LeastConnections::LeastConnections(const BalancerConfig& config) : next_(config.seed) {}

void LeastConnections::set_hosts(const std::vector<Host>& hosts) {
  hosts_ = with_weight(hosts);
}

std::optional<NodeId> LeastConnections::pick(const Client&) {
  if (hosts_.empty()) return std::nullopt;

  next_ %= hosts_.size();
  std::size_t best = next_;
  for (std::size_t i = 1; i < hosts_.size(); ++i) {
    const std::size_t other = (next_ + i) % hosts_.size();
    if (loads_.is_less(hosts_[other], hosts_[best])) best = other;
  }

  next_ = best + 1;
  loads_.begin(hosts_[best].id);
  return hosts_[best].id;
}

void LeastConnections::finished(NodeId host) {
  loads_.end(host);
}

}  // namespace octet::service
