#include "stage8-capstone/apps/service/stages/3-hash-ring/routing.h"

#include <algorithm>
#include <utility>

#include "stage8-capstone/apps/service/stages/probes.h"

namespace octet::service::app {

Routing::Routing(const ProxyConfig& config) : balancer_config_(config.balancer) {
  if (health_part.is_written()) health_ = make_health(config.health);
}

void Routing::set_hosts(const std::vector<Host>& hosts, Algorithm algorithm) {
  hosts_ = hosts;
  if (health_) health_->set_hosts(hosts);
  if (std::exchange(algorithm_, algorithm) == algorithm) return;

  balancer_ = failure_of(algorithm) ? nullptr : make_balancer(algorithm, balancer_config_);
  listed_.clear();
}

std::vector<Host> Routing::usable(Clock::time_point now) const {
  std::vector<Host> hosts = health_ ? health_->usable(now) : hosts_;
  std::erase_if(hosts, [](const Host& host) { return host.weight == 0; });
  return hosts;
}

std::optional<Routing::Route> Routing::pick(const Client& client, const std::vector<NodeId>& tried,
                                            Clock::time_point now) {
  std::vector<Host> hosts = usable(now);
  std::erase_if(hosts, [&](const Host& host) { return std::ranges::contains(tried, host.id); });
  if (hosts.empty()) return std::nullopt;

  // A retry bypasses the balancer, whose rotation a shortened list would disturb.
  if (!balancer_ || !tried.empty()) return Route{hosts[turn_++ % hosts.size()].id};

  if (std::exchange(listed_, hosts) != hosts) balancer_->set_hosts(hosts);
  const std::optional<NodeId> host = balancer_->pick(client);
  if (!host) return std::nullopt;
  return Route{*host, balancer_};
}

void Routing::finished(const Route& route, Outcome outcome, Clock::time_point now) {
  if (route.picked_by) route.picked_by->finished(route.host);
  if (health_) health_->responded(route.host, outcome, now);
}

void Routing::checked(NodeId host, bool passed, Clock::time_point now) {
  if (health_) health_->checked(host, ++checks_, passed, now);
}

}  // namespace octet::service::app
