#pragma once

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <chrono>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "runtime/net/resolve.h"
#include "runtime/tcp/spawn.h"
#include "stage8-capstone/api/proxy.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {

/// DNS-based service discovery for a proxy, in which each IP address of a name becomes an upstream.
/// We resolve the names every second, which allows servers to start late, move or scale out.
class NamedUpstreams {
 public:
  struct Target {
    net::Address address;
    std::uint32_t weight = 1;
  };

  /// Calls `on_change` whenever a name has new IP addresses.
  NamedUpstreams(asio::io_context& io, std::function<void()> on_change)
      : io_(io), on_change_(std::move(on_change)) {}

  /// Replaces the targets. IP addresses become upstreams immediately, whereas names have to be
  /// resolved first.
  void set_targets(std::vector<Target> targets) {
    targets_ = std::move(targets);
    for (const auto& [address, weight] : targets_) {
      const auto [known, is_new] = endpoints_.try_emplace(to_string(address));
      if (!is_name(address)) {
        known->second = {net::endpoint_of(address)};
      } else if (is_new) {
        asio::co_spawn(io_, watch(address), octet::tcp::rethrow);
      }
    }
  }

  /// Returns the currently known upstreams, whose ids are stable across calls.
  std::vector<Upstream> upstreams() {
    std::vector<Upstream> all;
    std::set<NodeId> ids;  // removes duplicate targets
    for (const auto& [address, weight] : targets_) {
      for (const Endpoint& endpoint : endpoints_.at(to_string(address))) {
        const NodeId id = id_of({to_string(address), endpoint});
        if (ids.insert(id).second) all.push_back({.host = {id, weight}, .endpoint = endpoint});
      }
    }
    return all;
  }

  /// Returns the HOST:PORT from which a current or former upstream was resolved.
  const std::string& target_of(NodeId upstream) const { return found_.at(upstream).first; }

 private:
  using Endpoint = asio::ip::tcp::endpoint;
  using Found = std::pair<std::string, Endpoint>;

  bool is_target(const net::Address& address) const {
    return std::ranges::find(targets_, address, &Target::address) != targets_.end();
  }

  static bool is_name(const net::Address& address) {
    asio::error_code error;
    asio::ip::make_address(address.host, error);
    return static_cast<bool>(error);
  }

  /// Resolves `address` every second for as long as it is a target. If the name stops resolving, we
  /// keep its last IP addresses and rely on health checks to eject dead servers.
  asio::awaitable<void> watch(net::Address address) {
    const auto is_v6 = [](const Endpoint& endpoint) { return endpoint.address().is_v6(); };
    std::set<Endpoint>& known = endpoints_.at(to_string(address));
    while (is_target(address)) {
      const std::vector<Endpoint> answer = co_await net::resolve(address);
      std::set<Endpoint> current(answer.begin(), answer.end());
      // Prefer IPv4, so that a dual-stack server is not counted twice.
      if (!std::ranges::all_of(current, is_v6)) std::erase_if(current, is_v6);
      if (!current.empty() && std::exchange(known, current) != current) on_change_();
      co_await wait_for(std::chrono::seconds(1));
    }
    endpoints_.erase(to_string(address));
  }

  /// We hash the address rather than count upstreams as they appear, because two balancers have to
  /// agree on the IDs in order to build the same hash ring.
  NodeId id_of(const Found& upstream) {
    constexpr std::size_t id_count = 1'000'000'000;
    const std::size_t hash = std::hash<std::string>()(to_string(net::address_of(upstream.second)));

    NodeId id = static_cast<std::uint32_t>(1 + hash % id_count);
    while (found_.try_emplace(id, upstream).first->second != upstream) ++id.value;  // a collision
    return id;
  }

  asio::io_context& io_;
  std::function<void()> on_change_;
  std::vector<Target> targets_;
  std::map<std::string, std::set<Endpoint>> endpoints_;  // keyed by the target's HOST:PORT
  std::map<NodeId, Found> found_;
};

}  // namespace octet::service::app
