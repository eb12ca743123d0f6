#include "cluster.h"

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/experimental/awaitable_operators.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <utility>

#include "runtime/http/client.h"

namespace octet::service {

Cluster::Cluster(asio::io_context& io, const ProxyConfig& config)
    : io_(io),
      check_interval_(config.check_interval),
      balancer_config_(config.balancer),
      algorithm_(config.algorithm),
      balancer_(make_balancer(config.algorithm, config.balancer)),
      retry_balancer_(make_balancer(config.algorithm, config.balancer)),
      health_(make_health(config.health)),
      on_attempt_(config.on_attempt) {
  set_upstreams(config.upstreams, config.algorithm);
}

void Cluster::set_upstreams(const std::vector<Upstream>& upstreams, Algorithm algorithm) {
  if (algorithm != algorithm_) {
    balancer_ = make_balancer(algorithm, balancer_config_);
    retry_balancer_ = make_balancer(algorithm, balancer_config_);
  }
  algorithm_ = algorithm;

  auto before = std::exchange(members_, {});
  std::vector<Host> hosts;
  for (const Upstream& upstream : upstreams) {
    hosts.push_back(upstream.host);
    const auto known = before.find(upstream.host.id);
    if (known != before.end() && known->second->upstream.endpoint == upstream.endpoint) {
      members_.insert(before.extract(known));
    } else {
      const auto member = std::make_shared<Member>(io_, upstream);
      members_.emplace(upstream.host.id, member);
      asio::co_spawn(io_, check_until_removed(member), asio::detached);
    }
  }

  for (const auto& [host, member] : before) {
    member->is_removed = true;
    member->removed.expires_at(Clock::now());
  }

  health_->set_hosts(hosts);
  update_balancer();
}

std::vector<UpstreamState> Cluster::upstreams() const {
  const std::vector<Host> usable = health_->usable(Clock::now());
  std::vector<UpstreamState> states;
  for (const auto& [id, member] : members_) {
    const auto host = std::ranges::find(usable, id, &Host::id);
    states.push_back({.host = id,
                      .is_usable = host != usable.end() && host->weight > 0,
                      .in_progress = member->in_progress});
  }
  return states;
}

void Cluster::update_balancer() {
  balancer_->set_hosts(health_->usable(Clock::now()));
}

std::vector<Host> Cluster::others(const std::vector<NodeId>& tried) const {
  std::vector<Host> hosts = health_->usable(Clock::now());
  std::erase_if(hosts, [&](const Host& host) {
    return host.weight == 0 || std::ranges::contains(tried, host.id);
  });
  return hosts;
}

std::optional<NodeId> Cluster::pick(const Client& client, const std::vector<NodeId>& tried) {
  if (tried.empty()) return balancer_->pick(client);
  const std::vector<Host> hosts = others(tried);
  retry_balancer_->set_hosts(hosts.empty() ? others({}) : hosts);
  return retry_balancer_->pick(client);
}

Cluster::ActiveAttempt::ActiveAttempt(Cluster& cluster, NodeId host, bool is_retry,
                                      const Span& span)
    : cluster_(cluster),
      balancer_(is_retry ? cluster.retry_balancer_ : cluster.balancer_),
      member_(cluster.members_.at(host)) {
  attempt = {.span = span,
             .host = host,
             .begin = Clock::now(),
             .end = {},
             .outcome = Outcome::client_error};
  ++member_->in_progress;
}

Cluster::ActiveAttempt::~ActiveAttempt() {
  attempt.end = Clock::now();
  --member_->in_progress;
  balancer_->finished(attempt.host);
  if (cluster_.on_attempt_) cluster_.on_attempt_(attempt);

  if (member_->is_removed) return;
  cluster_.health_->responded(attempt.host, attempt.outcome, attempt.end);
  if (attempt.outcome == Outcome::failure) cluster_.update_balancer();
}

/// Runs health checks until the upstream is removed, canceling any check in flight at that point.
asio::awaitable<void> Cluster::check_until_removed(std::shared_ptr<Member> member) {
  using asio::experimental::awaitable_operators::operator||;
  asio::error_code left;
  co_await (check(*member) ||
            member->removed.async_wait(asio::redirect_error(asio::use_awaitable, left)));
}

/// Probes the upstream with GET /health, pausing for `check_interval_` before each probe.
asio::awaitable<void> Cluster::check(Member& member) {
  http::Client client(io_, member.upstream.endpoint);
  const http::Request request{.target = "/health"};
  Timer next_check(io_);

  while (!member.is_removed) {
    next_check.expires_after(check_interval_);
    co_await next_check.async_wait(asio::use_awaitable);

    const std::uint64_t number = ++checks_;
    const auto response = co_await client.ask(request, check_interval_);
    if (member.is_removed) co_return;

    const bool passed = response && response->status < 500;
    health_->checked(member.upstream.host.id, number, passed, Clock::now());
    update_balancer();
  }
}

}  // namespace octet::service
