#include <fmt/ranges.h>

#include <cmath>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/balancing/balancer_cases.h"
#include "graders/stage8-capstone/balancing/costs.h"
#include "graders/stage8-capstone/require.h"

namespace octet::service::grader {
namespace {

std::uint32_t total_weight(const std::vector<Host>& hosts) {
  std::uint32_t sum = 0;
  for (const Host& host : hosts) sum += host.weight;
  return sum;
}

void expect_exact_shares(Picks picks, const std::vector<Host>& hosts, std::size_t rounds) {
  for (const Host& host : hosts) {
    const std::size_t got = picks[host.id];
    require(got == host.weight * rounds, cite("8a.3"),
            "host {} has weight {} out of {} and must get {} of {} requests, but it got {}; the "
            "counts were {}",
            host.id.value, host.weight, total_weight(hosts), host.weight * rounds,
            total_weight(hosts) * rounds, got, to_string(picks));
  }
}

GRADED_TEST(Weighted, SharesAreExact, 3,
            "each host gets requests exactly in proportion to its weight" + cite("8a.1", "8a.3")) {
  expect_only_listed_hosts(Algorithm::weighted);
  for (const std::vector<std::uint32_t>& weights : {std::vector<std::uint32_t>{5, 1, 1},
                                                    {4, 3, 2},
                                                    {1},
                                                    {1, 1, 1, 1},
                                                    {100, 1},
                                                    {7, 0, 3, 2, 5}}) {
    const std::vector<Host> hosts = renumbered(hosts_of(weights));
    const auto balancer = new_balancer(Algorithm::weighted);
    list_hosts(*balancer, hosts);
    for (int round = 0; round < 5; ++round) {
      expect_exact_shares(pick_many(*balancer, hosts, total_weight(hosts)), hosts, /*rounds=*/1);
    }
    expect_exact_shares(pick_many(*balancer, hosts, 1000UL * total_weight(hosts)), hosts,
                        /*rounds=*/1000);
  }

  // The first weight doesn't fit in 16 bits.
  const std::vector<Host> heavy = hosts_of({70'001, 300, 1});
  const auto balancer = new_balancer(Algorithm::weighted);
  list_hosts(*balancer, heavy);
  expect_exact_shares(pick_many(*balancer, heavy, total_weight(heavy)), heavy, /*rounds=*/1);
}

/// Changes the weights and the membership in the middle of a round.
GRADED_TEST(Weighted, NewWeightsTakeEffect, 1,
            "shares follow the new weights as soon as the list changes" + cite("8a.3")) {
  // Shares may be off by the turns that were due when the weights changed (8a.3).
  constexpr std::size_t tolerance = 10;

  const auto balancer = new_balancer(Algorithm::weighted);
  const std::vector<std::vector<std::uint32_t>> lists{{900, 900, 900}, {5, 1, 1, 3}, {5, 900, 900},
                                                      {5, 1, 1, 3},    {1, 3, 5, 1}, {1, 0, 5, 1},
                                                      {4, 3, 0, 1},    {7},          {2, 3, 4}};
  for (const std::vector<std::uint32_t>& weights : lists) {
    const std::vector<Host> hosts = renumbered(hosts_of(weights));
    list_hosts(*balancer, hosts);
    constexpr std::size_t requests = 1'003;  // not a multiple of any total weight above
    Picks picks = pick_many(*balancer, hosts, requests);

    for (const Host& host : hosts) {
      const std::size_t share = requests * host.weight / total_weight(hosts);
      require(picks[host.id] + tolerance >= share && picks[host.id] <= share + tolerance,
              cite("8a.3"),
              "after the weights changed to {}, host {} must get about {} of the next 1,003 "
              "requests, but the counts were {}",
              fmt::join(weights, ", "), host.id.value, share, to_string(picks));
    }
  }
}

GRADED_TEST(Weighted, TurnsAreSpread, 2,
            "at every moment, each host is within 1.5 requests of its share" + cite("8a.4")) {
  constexpr double tolerance = 1.5;  // in requests (8a.4)
  constexpr double rounding_error = 1e-9;

  for (const std::vector<std::uint32_t>& weights :
       {std::vector<std::uint32_t>{4, 3, 2}, {7, 5, 3, 2}, {200, 100}}) {
    const std::vector<Host> hosts = renumbered(hosts_of(weights));
    const auto balancer = new_balancer(Algorithm::weighted);
    list_hosts(*balancer, hosts);

    Picks picks;
    for (std::size_t i = 1; i <= 10UL * total_weight(hosts); ++i) {
      ++picks[pick_one(*balancer, hosts)];
      for (const Host& host : hosts) {
        const double share = static_cast<double>(i * host.weight) / total_weight(hosts);
        require(std::abs(static_cast<double>(picks[host.id]) - share) <= tolerance + rounding_error,
                cite("8a.4"),
                "host {} has weight {} out of {}, so it must get {:.1f} of the first {} requests, "
                "give or take 1.5, but it got {}",
                host.id.value, host.weight, total_weight(hosts), share, i, picks[host.id]);
      }
    }
  }
}

GRADED_TEST(
    Weighted, RenewedListsStarveNobody, 2,
    "a host with a low weight gets its share even if the list is set again before each request" +
        cite("8a.4")) {
  const std::vector<Host> hosts = renumbered(hosts_of({5, 1, 1}));
  const auto balancer = new_balancer(Algorithm::weighted);
  Picks picks;
  for (int i = 0; i < 700; ++i) {
    balancer->set_hosts(with_a_drained_host(hosts));
    const NodeId host = pick_one(*balancer, hosts);
    ++picks[host];
    if (host != hosts[1].id) balancer->finished(host);  // load must not affect the shares
  }

  for (const Host& host : hosts) {
    const std::size_t got = picks[host.id];
    require(got == 100UL * host.weight, cite("8a.4"),
            "set_hosts() is called with an equal list before each request; host {} has weight {} "
            "out of 7 and must get {} of 700 requests, but the counts were {}",
            host.id.value, host.weight, 100 * host.weight, to_string(picks));
  }
  log_missed_turns();
}

}  // namespace
}  // namespace octet::service::grader
