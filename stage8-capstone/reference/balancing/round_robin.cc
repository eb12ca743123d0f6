#include "round_robin.h"

#include <ranges>

#include "loads.h"

namespace octet::service {

RoundRobin::RoundRobin(const BalancerConfig& config) : next_(config.seed) {}

void RoundRobin::set_hosts(const std::vector<Host>& hosts) {
  hosts_ = with_weight(hosts) | std::views::transform(&Host::id) | std::ranges::to<std::vector>();
}

std::optional<NodeId> RoundRobin::pick(const Client&) {
  if (hosts_.empty()) return std::nullopt;
  next_ %= hosts_.size();
  return hosts_[next_++];
}

void RoundRobin::finished(NodeId) {}

}  // namespace octet::service
