#include "bounded_hash.h"

#include <algorithm>
#include <utility>

namespace octet::service {
namespace {

constexpr std::uint32_t tokens = 100;  // for a weight of 1

}  // namespace

BoundedHash::BoundedHash(const BalancerConfig& config)
    : max_load_percent_(config.max_load_percent), ring_(placement::good_hash, tokens) {}

/// Hosts that stay as they are keep their places, because it takes long to make them.
void BoundedHash::set_hosts(const std::vector<Host>& hosts) {
  const std::vector<Host> before = std::exchange(hosts_, with_weight(hosts));
  for (const Host& host : before) {
    if (std::ranges::find(hosts_, host) == hosts_.end()) ring_.remove(host.id);
  }
  for (const Host& host : hosts_) {
    if (std::ranges::find(before, host) == before.end()) ring_.add({host.id, host.weight});
  }
}

/// The fair share of the host counts the new request, and is rounded up. So one host always has
/// room.
bool BoundedHash::has_capacity(const Host& host) const {
  std::uint64_t requests = 1;
  std::uint64_t weights = 0;
  for (const Host& each : hosts_) {
    requests += loads_.of(each.id);
    weights += each.weight;
  }
  // loads < percent / 100 * requests * weight / weights, without fractions
  return loads_.of(host.id) * 100 * weights < max_load_percent_ * requests * host.weight;
}

std::optional<NodeId> BoundedHash::pick(const Client& client) {
  for (const NodeId id : ring_.preference_list(client.address, hosts_.size())) {
    const auto host = std::ranges::find(hosts_, id, &Host::id);
    if (!has_capacity(*host)) continue;
    loads_.begin(id);
    return id;
  }
  return std::nullopt;
}

void BoundedHash::finished(NodeId host) {
  loads_.end(host);
}

}  // namespace octet::service
