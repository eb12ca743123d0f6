#include <algorithm>
#include <array>
#include <set>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/balancing/balancer_cases.h"
#include "graders/stage8-capstone/balancing/costs.h"
#include "graders/stage8-capstone/require.h"

namespace octet::service::grader {
namespace {

GRADED_TEST(BoundedHash, AClientKeepsItsHost, 3,
            "a client's requests go to the same host, regardless of its port and of the balancer" +
                cite("8a.1", "8a.7")) {
  expect_only_listed_hosts(Algorithm::bounded_hash);

  const std::vector<Host> hosts = equal_hosts(5);
  const auto one = make_balancer(Algorithm::bounded_hash, {.seed = 1});
  const auto other = make_balancer(Algorithm::bounded_hash, {.seed = 2});
  one->set_hosts(hosts);
  other->set_hosts({hosts.rbegin(), hosts.rend()});

  for (std::size_t i = 0; i < 200; ++i) {
    Client caller = client(i);
    const NodeId chosen = pick_one(*one, hosts, caller);
    one->finished(chosen);
    caller.port = static_cast<std::uint16_t>(1'024 + 37 * i);
    for (AnyBalancer* const balancer : {one.get(), other.get()}) {
      const NodeId next = pick_one(*balancer, hosts, caller);
      balancer->finished(next);
      require(next == chosen, cite("8a.7"),
              "client {} must stay with host {} {}, but it was sent to host {}", caller.address,
              chosen.value,
              balancer == one.get()
                  ? "when it connects from another port"
                  : "at a balancer with another seed and the same hosts in reverse order",
              next.value);
    }
  }
}

GRADED_TEST(
    BoundedHash, TheWholeAddressCounts, 1,
    "clients whose IPv4 or IPv6 addresses differ only at the end are spread over the hosts" +
        cite("8a.7")) {
  const std::vector<Host> hosts = equal_hosts(5);
  const auto balancer = make_balancer(Algorithm::bounded_hash, {.seed = 1});
  balancer->set_hosts(hosts);
  for (const std::string first : {"10.0.0.", "2001:db8:1:2:3:4:5:"}) {
    std::set<NodeId> reached;
    for (int last = 0; last < 256; ++last) {
      const NodeId chosen = pick_one(*balancer, hosts, {first + std::to_string(last)});
      balancer->finished(chosen);
      reached.insert(chosen);
    }
    require(reached.size() > 1, cite("8a.7"),
            "the hash must cover the whole address, but clients {0}0 to {0}255 were all sent to "
            "the same host",
            first);
  }
}

GRADED_TEST(BoundedHash, OnlyTheClientsOfAHostMove, 2,
            "when a host leaves, only its own clients move, and they come back when it returns" +
                cite("8a.7")) {
  const std::vector<Host> hosts = equal_hosts(10);
  const auto balancer = make_balancer(Algorithm::bounded_hash, {.seed = grading::seed()});
  balancer->set_hosts(hosts);
  const std::vector<NodeId> before = hosts_of_clients(*balancer, hosts);

  const std::vector<Host> fewer(hosts.begin() + 1, hosts.end());
  balancer->set_hosts(fewer);
  const std::vector<NodeId> without = hosts_of_clients(*balancer, fewer);
  for (std::size_t i = 0; i < before.size(); ++i) {
    require(before[i] == hosts[0].id || before[i] == without[i], cite("8a.7"),
            "host {} left, but client {} moved from host {} to host {}", hosts[0].id.value, i,
            before[i].value, without[i].value);
  }

  balancer->set_hosts(hosts);
  require(hosts_of_clients(*balancer, hosts) == before, cite("8a.7"),
          "host {} is back, but not all clients have the hosts that they had before",
          hosts[0].id.value);

  // The ring need not be even (8a.7), so we reject only a hash that barely spreads the clients.
  constexpr std::size_t min_hosts_used = 3;
  require(std::set(before.begin(), before.end()).size() >= min_hosts_used, cite("8a.7"),
          "2,000 clients must be spread around the ring, but they were sent to at most 2 of the 10 "
          "hosts");

  // The first list has as many hosts as before, but one of them is new.
  std::vector<Host> replaced = hosts;
  replaced.front().id = 500;
  for (const std::vector<Host>& changed : {replaced, hosts_of({3, 1, 2, 1, 1, 1, 1, 1, 1, 1, 1})}) {
    const auto fresh = make_balancer(Algorithm::bounded_hash, {});
    for (AnyBalancer* const each : {balancer.get(), fresh.get()}) each->set_hosts(changed);
    require(hosts_of_clients(*balancer, changed) == hosts_of_clients(*fresh, changed), cite("8a.7"),
            "a new balancer and one that had other hosts or weights before now have the same list, "
            "but they send some clients to different hosts");
  }
}

/// To allow for floating-point error, we tolerate one extra request when the bound is a whole
/// number.
GRADED_TEST(BoundedHash, BoundsHoldAsHostsChange, 1,
            "no host exceeds its bound while hosts join, leave and change their weights" +
                cite("8a.7")) {
  constexpr std::size_t max_load_percent = 125;  // the default of BalancerConfig
  for (Choice& choice : choices_under_churn(Algorithm::bounded_hash)) {
    std::size_t requests = 1;
    std::size_t weights = 0;
    for (const auto& [host, count] : choice.in_progress) requests += count;
    for (const Host& host : choice.hosts) weights += host.weight;

    const std::size_t load = choice.in_progress[choice.chosen.id];
    if (100 * load * weights <= max_load_percent * requests * choice.chosen.weight) continue;
    choice.fail(
        fmt::format(
            "host {} has weight {} out of {} and {} of the {} requests in progress, which is over "
            "its bound of 125%, but it got the next request too",
            choice.chosen.id.value, choice.chosen.weight, weights, load, requests - 1) +
        cite("8a.7"));
  }
}

/// Discovers the order in which hosts follow `caller` on the ring by repeatedly removing the chosen
/// host from a separate balancer.
std::vector<NodeId> ring_order(std::vector<Host> hosts, const Client& caller) {
  const auto balancer = make_balancer(Algorithm::bounded_hash, {});
  std::vector<NodeId> order;
  while (!hosts.empty()) {
    balancer->set_hosts(hosts);
    order.push_back(pick_one(*balancer, hosts, caller));
    balancer->finished(order.back());
    std::erase_if(hosts, [&](const Host& host) { return host.id == order.back(); });
  }
  return order;
}

/// Checks that each request goes to the first host on the ring that has room. The weights must add
/// up to 16, so that a whole-number bound is exact even in a `double`.
void expect_first_with_capacity(const std::vector<Host>& hosts, std::uint32_t percent) {
  constexpr std::size_t weight_sum = 16;
  const std::array orders{ring_order(hosts, client(0)), ring_order(hosts, client(percent))};
  const auto balancer = make_balancer(Algorithm::bounded_hash,
                                      {.seed = grading::seed(), .max_load_percent = percent});

  Picks picks;
  std::vector<NodeId> requests;

  for (std::size_t i = 0; i < 400; ++i) {
    if (i % 40 == 0) balancer->set_hosts(with_a_drained_host(hosts));  // must preserve the loads

    // In the second half, every other request comes from a second client.
    const bool is_other = i > 200 && i % 2 == 0;
    requests.push_back(pick_one(*balancer, hosts, client(is_other ? percent : 0)));
    for (const NodeId host : orders[is_other]) {
      const std::uint32_t weight = std::ranges::find(hosts, host, &Host::id)->weight;
      const double bound =
          static_cast<double>(requests.size() * weight * percent) / (100 * weight_sum);
      const auto load = static_cast<double>(picks[host]);
      const bool is_chosen = host == requests.back();
      require(
          is_chosen == (load < bound), cite("8a.7"),
          "host {} (weight {} out of 16) is limited to {}% of its share of {} requests, which is "
          "{}; it has {} in progress and is next on the ring, so it must {}get the new request",
          host.value, weight, percent, requests.size(), bound, load, is_chosen ? "not " : "");
      if (is_chosen) break;
    }

    ++picks[requests.back()];

    // Once 100 requests have piled up, every third step finishes the oldest one.
    if (i < 100 || i % 3 != 0) continue;
    balancer->finished(requests.front());
    --picks[requests.front()];
    requests.erase(requests.begin());
  }
}

GRADED_TEST(
    BoundedHash, LoadsHaveABound, 2,
    "a busy client's requests overflow to the next hosts on the ring once its own host is full" +
        cite("8a.7")) {
  for (const std::uint32_t percent : {100, 113, 125, 300}) {
    expect_first_with_capacity(equal_hosts(16), percent);
    expect_first_with_capacity(hosts_of({5, 1, 3, 1, 6}), percent);
  }
  log_affinity_losses();
}

}  // namespace
}  // namespace octet::service::grader
