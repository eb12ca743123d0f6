
#include <set>

#include "graders/dsl/graded_test.h"
#include "graders/stage8-capstone/balancing/balancer_cases.h"
#include "graders/stage8-capstone/require.h"

namespace octet::service::trial {
namespace {

/// The hosts of many clients that each send one request after the other.
std::vector<NodeId> hosts_of_clients(AnyBalancer& balancer, const std::vector<Host>& hosts) {
  std::vector<NodeId> chosen;
  for (std::size_t i = 0; i < 2'000; ++i) {
    chosen.push_back(pick_one(balancer, hosts, client(i)));
    balancer.finished(chosen.back());
  }
  return chosen;
}

GRADED_TEST(BoundedHash, AClientKeepsItsHost, 2,
            "a client's requests go to one host, whatever port they come from (8a.1, 8a.7)") {
  expect_only_listed_hosts(Algorithm::bounded_hash);
  const std::vector<Host> hosts = equal_hosts(5);
  const auto one = make_balancer(Algorithm::bounded_hash, {.seed = 1});
  const auto other = make_balancer(Algorithm::bounded_hash, {.seed = 2});
  one->set_hosts(hosts);
  other->set_hosts({hosts.rbegin(), hosts.rend()});
  for (std::size_t i = 0; i < 200; ++i) {
    Client who = client(i);
    const NodeId chosen = pick_one(*one, hosts, who);
    one->finished(chosen);
    who.port = static_cast<std::uint16_t>(1'024 + 37 * i);
    for (AnyBalancer* const balancer : {one.get(), other.get()}) {
      const NodeId next = pick_one(*balancer, hosts, who);
      balancer->finished(next);
      require(next == chosen,
              "{} must keep host {} with its next connection and at another balancer, but it got "
              "host {} (8a.7)",
              who.address, chosen.value, next.value);
    }
  }
  std::set<NodeId> reached;
  for (std::size_t i = 0; i < 2'000; ++i) {
    const NodeId chosen = pick_one(*one, hosts, {fmt::format("2001:db8:{:x}::{:x}", i * 31, i)});
    one->finished(chosen);
    reached.insert(chosen);
  }
  require(
      reached.size() > 1,
      "IPv6 addresses must be all around the ring, too, but 2,000 of them reach one host (8a.7)");
}

GRADED_TEST(BoundedHash, OnlyTheClientsOfAHostMove, 1,
            "when a host leaves, only its clients move; when it returns, they come back (8a.7)") {
  const std::vector<Host> hosts = equal_hosts(10);
  const auto balancer = make_balancer(Algorithm::bounded_hash, {.seed = grading::seed()});
  balancer->set_hosts(hosts);
  const std::vector<NodeId> before = hosts_of_clients(*balancer, hosts);
  const std::vector<Host> fewer(hosts.begin() + 1, hosts.end());
  balancer->set_hosts(fewer);
  const std::vector<NodeId> without = hosts_of_clients(*balancer, fewer);
  for (std::size_t i = 0; i < before.size(); ++i) {
    require(before[i] == hosts[0].id || before[i] == without[i],
            "host {} left, but client {} moved from host {} to host {} (8a.7)", hosts[0].id.value,
            i, before[i].value, without[i].value);
  }
  balancer->set_hosts(hosts);
  require(hosts_of_clients(*balancer, hosts) == before,
          "host {} is back, but not all clients have the hosts that they had before (8a.7)",
          hosts[0].id.value);
  require(std::set(before.begin(), before.end()).size() > 2,
          "the addresses of 2,000 clients must be all around the ring, but they reach at most 2 of "
          "10 hosts (8a.7)");

  const std::vector<Host> changed = hosts_of({3, 1, 2, 1, 1, 1, 1, 1, 1, 1, 1});
  const auto young = make_balancer(Algorithm::bounded_hash, {});
  for (AnyBalancer* const each : {balancer.get(), young.get()}) each->set_hosts(changed);
  require(hosts_of_clients(*balancer, changed) == hosts_of_clients(*young, changed),
          "two balancers have the same hosts, so they must make the same choices, even if one had "
          "other weights before (8a.7)");
}

/// A bound that is a whole number may be one more, because fractions are not exact.
void expect_bounds_in_a_busy_tier() {
  for (Choice& choice : choices_in_a_busy_tier(Algorithm::bounded_hash)) {
    std::size_t requests = 1;
    std::size_t weights = 0;
    for (const auto& [host, count] : choice.in_progress) requests += count;
    for (const Host& host : choice.hosts) weights += host.weight;
    const std::size_t has = choice.in_progress[choice.chosen.id];
    require(100 * has * weights <= 125 * requests * choice.chosen.weight,
            "host {} has {} of {} shares and {} of {} requests; with a bound of 125 % it is full, "
            "but it gets the next one (8a.7)",
            choice.chosen.id.value, choice.chosen.weight, weights, has, requests - 1);
  }
}

/// The hosts in the order in which they follow a client on the ring. Another balancer shows it,
/// when the client's host leaves again and again.
std::vector<NodeId> order_on_the_ring(std::vector<Host> hosts, const Client& who) {
  const auto balancer = make_balancer(Algorithm::bounded_hash, {});
  std::vector<NodeId> order;
  while (!hosts.empty()) {
    balancer->set_hosts(hosts);
    order.push_back(pick_one(*balancer, hosts, who));
    balancer->finished(order.back());
    std::erase_if(hosts, [&](const Host& host) { return host.id == order.back(); });
  }
  return order;
}

/// A bound that is a whole number may be one more here, too.
void expect_the_first_with_room(std::uint32_t percent, const Client& who) {
  const std::vector<Host> hosts = equal_hosts(10);
  const std::vector<NodeId> order = order_on_the_ring(hosts, who);
  const auto balancer = make_balancer(Algorithm::bounded_hash,
                                      {.seed = grading::seed(), .max_load_percent = percent});
  Picks picks;
  for (std::size_t i = 1; i <= 200; ++i) {
    if (i % 10 == 1) balancer->set_hosts(hosts);  // the requests in progress go on
    const NodeId host = pick_one(*balancer, hosts, who);
    const double bound = static_cast<double>(i * percent) / 1'000;
    require(static_cast<double>(picks[host]) <= bound,
            "with {} requests at 10 hosts, {} % of a share is {}; so host {} is full with {}, but "
            "it gets the next one (8a.7)",
            i, percent, bound, host.value, picks[host]);
    for (std::size_t place = 0; order[place] != host; ++place) {
      require(static_cast<double>(picks[order[place]]) >= bound,
              "with {} requests at 10 hosts, {} % of a share is {}; so host {} has room with {}, "
              "but host {} gets the next one, although it is later on the ring (8a.7)",
              i, percent, bound, order[place].value, picks[order[place]], host.value);
    }
    ++picks[host];
  }
}

GRADED_TEST(BoundedHash, LoadsHaveABound, 1,
            "one busy client overflows to other hosts, and none exceeds its share (8a.7)") {
  for (const std::uint32_t percent : {100, 110, 125, 200}) {
    for (std::size_t who = 0; who < 3; ++who) expect_the_first_with_room(percent, client(who));
  }
  expect_bounds_in_a_busy_tier();
}

}  // namespace
}  // namespace octet::service::trial
